/** The files at the top of the download: what is double-clicked or typed, and the 说明. */
import { win32 } from 'node:path'
import { DEMO_NAME, SETTINGS_NAME, START_NAME } from '../launcher/names.ts'
import { readMe } from './readMe.ts'

const OLD_WINDOWS =
  '共拟需要 64 位的 Windows 10 或更新的系统，请装在另一台电脑上；这台电脑仍可以用浏览器打开它。'

/**
 * Explorer runs a script inside a zip by unpacking that file alone. The code page changes before the first Chinese byte.
 * Windows 7 and 8 are version 6. Their console may have no Chinese font in that code page, so Notepad says it too.
 */
const windowsLauncher = (script: string, flags = ''): string => String.raw`@echo off
if not exist "%~dp0app\node.exe" goto refuse
if "%PROCESSOR_ARCHITECTURE%%PROCESSOR_ARCHITEW6432%"=="x86" goto old
ver | "%SystemRoot%\System32\find.exe" " 6." >nul
if not errorlevel 1 goto old
"%~dp0app\node.exe" "%~dp0${win32.join('app', 'lib', script)}"${flags} %* && exit /b 0
pause
exit /b 1
:old
start notepad.exe "%~dp0app\old-windows.txt"
:refuse
chcp 65001 >nul
if exist "%~dp0app\node.exe" echo ${OLD_WINDOWS}
if not exist "%~dp0app\node.exe" echo 请先右键点击压缩包，选“全部解压缩”，再到解压出来的文件夹里双击。
pause
exit /b 1
`

const WINDOWS_COMMAND = String.raw`@"%~dp0app\node.exe" "%~dp0app\lib\gongni.js" %*
`

const LINUX_HEAD = `#!/bin/sh
self=$0
[ -L "$self" ] && self=$(readlink -f "$self")
case $self in */*) app=\${self%/*}/app ;; *) app=./app ;; esac
`

/** UOS and Kylin refuse an unsigned program (126) or kill it (137). Another architecture gives 126 too, with its own text. */
const linuxLauncher = (
  script: string,
  flags = '',
): string => `${LINUX_HEAD}if error=$(LC_ALL=C; export LC_ALL; "$app/node" --version 2>&1); then
  "$app/node" "$app/lib/${script}"${flags} "$@" && exit 0
else
  status=$?
  case $status:$error in
    *libatomic*) advice='这台电脑缺少系统库 libatomic，请管理员安装 libatomic1（有的系统叫 libatomic）。' ;;
    *GLIBC*) advice='这台电脑的系统太旧，请升级系统，或装在另一台电脑上。' ;;
    *'Exec format'* | *'binary file'* | *'Syntax error'*) advice='请改用适合这台电脑的压缩包（x64 或 arm64）。' ;;
    126:* | 137:*) advice="系统不允许运行 \${app}/node。请把压缩包解压到主目录；仍不行，请管理员在“安全中心”里允许这个未签名的程序运行（统信 UOS 可能要先开启开发者模式）。" ;;
    *) advice='请把压缩包完整解压到本机硬盘，再试一次。' ;;
  esac
  problem="共拟无法在这里运行。\${advice}（错误 \${status}：\${error}）"
  printf '%s\\n' "$problem" >&2
  [ -t 2 ] || zenity --error --no-markup --text="$problem" 2>/dev/null || notify-send 共拟 "$problem" 2>/dev/null
fi
[ -t 0 ] && printf '按回车键关闭。' && read -r _
exit 1
`

const LINUX_COMMAND = `${LINUX_HEAD}exec "$app/node" "$app/lib/gongni.js" "$@"\n`

const DEMO = ' demo --lang zh --open'

const crlf = (text: string): string => text.replaceAll('\n', '\r\n')

/** By file name. */
export function topFiles(isWindows: boolean, version: string): Record<string, string> {
  return isWindows
    ? {
        [`${START_NAME}.cmd`]: crlf(windowsLauncher('launch.js')),
        [`${SETTINGS_NAME}.cmd`]: crlf(windowsLauncher('launch.js', ' --settings')),
        [`${DEMO_NAME}.cmd`]: crlf(windowsLauncher('gongni.js', DEMO)),
        'gongni.cmd': crlf(WINDOWS_COMMAND),
        // Without the byte order mark, older versions of Notepad guess GBK.
        '说明.txt': `\uFEFF${crlf(readMe('windows', version))}`,
        'app/old-windows.txt': `\uFEFF${OLD_WINDOWS}`,
      }
    : {
        [`${START_NAME}.sh`]: linuxLauncher('launch.js'),
        [`${SETTINGS_NAME}.sh`]: linuxLauncher('launch.js', ' --settings'),
        [`${DEMO_NAME}.sh`]: linuxLauncher('gongni.js', DEMO),
        gongni: LINUX_COMMAND,
        '说明.txt': readMe('linux', version),
      }
}
