<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-muster-ticket">
    <comment>Muster invitation</comment>
    <comment xml:lang="de">Muster-Einladung</comment>
    <sub-class-of type="text/plain"/>
    <generic-icon name="x-office-document"/>
    <magic priority="60">
      <match type="string" offset="0" value="# An invitation to join an organisation in Muster"/>
      <match type="string" offset="0" value="# A ticket to join a Muster workspace"/>
      <match type="string" offset="0" value="muster3"/>
      <match type="string" offset="0" value="muster4"/>
      <match type="string" offset="0" value="muster5"/>
    </magic>
    <glob pattern="*.muster-ticket"/>
  </mime-type>
  <mime-type type="application/x-muster-bundle">
    <comment>Muster bundle</comment>
    <comment xml:lang="de">Muster-Bündel</comment>
    <generic-icon name="package-x-generic"/>
    <magic priority="60">
      <match type="string" offset="0" value="MUSTERBUNDLE"/>
    </magic>
    <glob pattern="*.muster-bundle"/>
  </mime-type>
  <mime-type type="application/x-muster-request">
    <comment>Request to join an organisation in Muster</comment>
    <comment xml:lang="de">Muster-Beitrittsanfrage</comment>
    <generic-icon name="x-office-document"/>
    <magic priority="60">
      <match type="string" offset="0" value="MUSTERREQUEST"/>
    </magic>
    <glob pattern="*.muster-request"/>
  </mime-type>
  <mime-type type="application/x-muster-framework">
    <comment>Muster framework</comment>
    <comment xml:lang="de">Muster-Rahmenwerk</comment>
    <sub-class-of type="text/plain"/>
    <generic-icon name="x-office-spreadsheet"/>
    <!-- Other programs own *.yaml and *.json. -->
    <glob pattern="*.framework.yaml"/>
    <glob pattern="*.framework.json"/>
  </mime-type>
</mime-info>
