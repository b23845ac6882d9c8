<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<w:{{element}} xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main">{{paragraph}}</w:{{element}}>
