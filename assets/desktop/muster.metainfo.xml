<?xml version="1.0" encoding="UTF-8"?>
<!-- app/packaging/metadata fills in the id, the homepage and the release. -->
<component type="desktop-application">
  <id>@ID@</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>MIT OR Apache-2.0</project_license>
  <name>Muster</name>
  <summary>Assess the maturity of a security programme together</summary>
  <summary xml:lang="de">Den Reifegrad eines Sicherheitsprogramms gemeinsam bewerten</summary>
  <description>
    <p>Each stakeholder answers their own part on their own machine. The machines exchange signed, encrypted changes directly: over the local network, the internet or a file. There is no server.</p>
    <p xml:lang="de">Alle Beteiligten beantworten ihren Teil auf dem eigenen Gerät. Die Geräte tauschen signierte, verschlüsselte Änderungen direkt aus: im lokalen Netz, über das Internet oder per Datei. Einen Server gibt es nicht.</p>
  </description>
  <categories>
    <category>Office</category>
  </categories>
  <url type="homepage">@HOMEPAGE@</url>
  <launchable type="desktop-id">muster.desktop</launchable>
  <provides>
    <binary>muster</binary>
    <mediatype>application/x-muster-ticket</mediatype>
    <mediatype>application/x-muster-bundle</mediatype>
    <mediatype>application/x-muster-request</mediatype>
    <mediatype>application/x-muster-framework</mediatype>
  </provides>
  <content_rating type="oars-1.1"/>
  <releases>
    <release version="@VERSION@" type="@TYPE@" date="@DATE@"/>
  </releases>
</component>
