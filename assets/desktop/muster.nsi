; Installer for Windows, for the current user and without administrator rights (NSIS).
; `app/packaging/windows-package.sh` defines VERSION, NUMERIC_VERSION, FILES (the folder to install),
; ICON and OUT.
Target amd64-unicode
Name "Muster"
OutFile "${OUT}"
RequestExecutionLevel user
ManifestDPIAware true
SetCompressor /SOLID lzma
InstallDir "$LOCALAPPDATA\Programs\Muster"
BrandingText "Muster ${VERSION}"

VIProductVersion "${NUMERIC_VERSION}.0"
VIAddVersionKey ProductName "Muster"
VIAddVersionKey FileDescription "Installer of Muster"
VIAddVersionKey FileVersion "${VERSION}"
VIAddVersionKey LegalCopyright "MIT or Apache-2.0"

!include MUI2.nsh
!define MUI_ICON "${ICON}"
!define MUI_UNICON "${ICON}"
!define MUI_FINISHPAGE_RUN "$INSTDIR\muster-launcher.exe"
!define MUI_WELCOMEPAGE_TEXT "$(Welcome)"
!insertmacro MUI_PAGE_WELCOME
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!define MUI_UNCONFIRMPAGE_TEXT_TOP "$(DataStays)"
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE English
!insertmacro MUI_LANGUAGE German

LangString Welcome ${LANG_ENGLISH} "Muster is installed for you only, so you need no administrator. Your reviews stay as they are if you update."
LangString Welcome ${LANG_GERMAN} "Muster wird nur für Sie installiert. Administratorrechte sind nicht nötig. Bei einer Aktualisierung bleiben Ihre Durchgänge erhalten."
LangString DataStays ${LANG_ENGLISH} "This removes the program. Your reviews stay in $LOCALAPPDATA\muster."
LangString DataStays ${LANG_GERMAN} "Das Programm wird entfernt. Ihre Durchgänge bleiben in $LOCALAPPDATA\muster."
LangString IsRunning ${LANG_ENGLISH} "Close Muster first."
LangString IsRunning ${LANG_GERMAN} "Schließen Sie zuerst Muster."

!define UNINSTALL "Software\Microsoft\Windows\CurrentVersion\Uninstall\Muster"
; This folder is on every user's PATH. Editing PATH itself could cut it off, because NSIS limits the length of a text.
!define COMMAND "$LOCALAPPDATA\Microsoft\WindowsApps\muster.cmd"

!macro ForEachExtension ACTION
  !insertmacro ${ACTION} .muster-ticket
  !insertmacro ${ACTION} .muster-request
  !insertmacro ${ACTION} .muster-bundle
!macroend

!macro Register EXTENSION
  WriteRegStr HKCU "Software\Classes\${EXTENSION}" "" "Muster.File"
!macroend

!macro Unregister EXTENSION
  ReadRegStr $0 HKCU "Software\Classes\${EXTENSION}" ""
  ${If} $0 == "Muster.File"
    DeleteRegValue HKCU "Software\Classes\${EXTENSION}" ""
    DeleteRegKey /ifempty HKCU "Software\Classes\${EXTENSION}"
  ${EndIf}
!macroend

!define LOGIN "Software\Microsoft\Windows\CurrentVersion\Run"
; Background sync ends when this file is missing.
!define BACKGROUND "$LOCALAPPDATA\muster\data\background.program"

!macro ResumeBackground
  ${If} ${FileExists} "${BACKGROUND}.paused"
    Rename "${BACKGROUND}.paused" "${BACKGROUND}"
    Delete "${BACKGROUND}.paused"
    Exec '"$INSTDIR\muster-launcher.exe" serve --background'
  ${EndIf}
!macroend

; A running program can't be deleted. This comes first, so that no half of an installation is left.
!macro RemoveProgram
  ${Do}
    ${For} $1 1 40
      ; A window that is being closed writes the file again.
      ${If} ${FileExists} "${BACKGROUND}"
        Delete "${BACKGROUND}.paused"
        Rename "${BACKGROUND}" "${BACKGROUND}.paused"
      ${EndIf}
      Delete "$INSTDIR\muster.exe"
      ${IfNot} ${FileExists} "$INSTDIR\muster.exe"
        ${ExitDo}
      ${EndIf}
      Sleep 250
    ${Next}
    ${If} ${Cmd} `MessageBox MB_RETRYCANCEL|MB_ICONEXCLAMATION "$(IsRunning)" /SD IDCANCEL IDCANCEL`
      !insertmacro ResumeBackground
      Abort
    ${EndIf}
  ${Loop}
!macroend

Section
  !insertmacro RemoveProgram
  SetOutPath "$INSTDIR"
  File "${FILES}/*"
  WriteUninstaller "$INSTDIR\uninstall.exe"
  SetOutPath "$DOCUMENTS"
  CreateShortcut "$SMPROGRAMS\Muster.lnk" "$INSTDIR\muster-launcher.exe"

  CreateDirectory "$LOCALAPPDATA\Microsoft\WindowsApps"
  FileOpen $0 "${COMMAND}" w
  FileWrite $0 '@"%LOCALAPPDATA%\Programs\Muster\muster.exe" %*$\r$\n'
  FileClose $0

  WriteRegStr HKCU "Software\Classes\Muster.File" "" "Muster"
  WriteRegStr HKCU "Software\Classes\Muster.File\DefaultIcon" "" "$INSTDIR\muster.exe,0"
  WriteRegStr HKCU "Software\Classes\Muster.File\shell\open\command" "" '"$INSTDIR\muster-launcher.exe" "%1"'
  !insertmacro ForEachExtension Register

  WriteRegStr HKCU "${UNINSTALL}" DisplayName "Muster"
  WriteRegStr HKCU "${UNINSTALL}" DisplayVersion "${VERSION}"
  WriteRegStr HKCU "${UNINSTALL}" DisplayIcon "$INSTDIR\muster.exe"
  WriteRegStr HKCU "${UNINSTALL}" Publisher "The Muster authors"
  WriteRegStr HKCU "${UNINSTALL}" UninstallString '"$INSTDIR\uninstall.exe"'
  WriteRegDWORD HKCU "${UNINSTALL}" NoModify 1
  WriteRegDWORD HKCU "${UNINSTALL}" NoRepair 1
  !insertmacro ResumeBackground
SectionEnd

Section Uninstall
  !insertmacro RemoveProgram
  Delete "${BACKGROUND}.paused"
  DeleteRegValue HKCU "${LOGIN}" Muster
  Delete "$INSTDIR\muster-launcher.exe"
  Delete "$INSTDIR\LICEN*"
  Delete "$INSTDIR\README.md"
  Delete "$INSTDIR\uninstall.exe"
  RMDir "$INSTDIR"
  Delete "$SMPROGRAMS\Muster.lnk"
  Delete "${COMMAND}"
  !insertmacro ForEachExtension Unregister
  DeleteRegKey HKCU "Software\Classes\Muster.File"
  DeleteRegKey HKCU "Software\Classes\AppUserModelId\Muster"
  DeleteRegKey HKCU "${UNINSTALL}"
SectionEnd
