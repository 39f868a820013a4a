/** The text of the unit, the settings and the `gongni` command. */
import { CURRENT, DATA, SERVICE, SETTINGS, type Site, USER } from './places.ts'

/** Tells our files from somebody else's of the same name. */
export const MARK = '# Written by `gongni install`, which replaces this file.'

/** These win over the settings file. */
const environmentOf = ({ domain, port }: Site): string[] => [
  `GONGNI_URL=https://${domain}`,
  'GONGNI_HOST=127.0.0.1',
  'GONGNI_LAN=0',
  `GONGNI_PORT=${port}`,
  `GONGNI_DATA=${DATA}`,
  `GONGNI_ENV_FILE=${SETTINGS}`,
]

/**
 * `entry` is the program's script. The file system stays writable outside /usr, /boot and /etc, as far as the user's
 * rights go, so that GONGNI_BACKUP_DIR needs no change here. V8 cannot run under MemoryDenyWriteExecute.
 */
export const unitText = (site: Site, entry: string): string => `${MARK}
# Settings belong in ${SETTINGS}.
[Unit]
Description=Gongni
After=network.target
StartLimitIntervalSec=0

[Service]
User=${USER}
WorkingDirectory=${DATA}
${environmentOf(site)
  .map((pair) => `Environment=${pair}`)
  .join('\n')}
ExecStart=${CURRENT}/node ${CURRENT}/${entry} serve
Restart=always
RestartSec=2
LimitNOFILE=65536
UMask=0077
NoNewPrivileges=yes
CapabilityBoundingSet=
ProtectSystem=full
PrivateTmp=yes
PrivateDevices=yes
ProtectClock=yes
ProtectControlGroups=yes
ProtectHostname=yes
ProtectKernelLogs=yes
ProtectKernelModules=yes
ProtectKernelTunables=yes
ProtectProc=invisible
LockPersonality=yes
RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK
RestrictNamespaces=yes
RestrictRealtime=yes
RestrictSUIDSGID=yes
SystemCallArchitectures=native

[Install]
WantedBy=multi-user.target
`

/** The site that a unit of ours serves. */
export function siteOf(unit: string): Site | null {
  const domain = /^Environment=GONGNI_URL=https:\/\/(\S+)$/m.exec(unit)?.[1]
  const port = /^Environment=GONGNI_PORT=(\d+)$/m.exec(unit)?.[1]
  return domain === undefined || port === undefined ? null : { domain, port: Number(port) }
}

export const commandText = (site: Site, entry: string): string => `#!/bin/sh
${MARK}
if [ "$(id -u)" != 0 ]; then
  echo '请用 sudo 运行 / Run this with sudo.' >&2
  exit 1
fi
[ "$1" = install ] && exec ${CURRENT}/node ${CURRENT}/${entry} "$@"

${environmentOf(site)
  .map((pair) => `export ${pair}`)
  .join('\n')}
# A service that keeps failing on damaged data is not active, but must be stopped too.
if [ "$1" = restore ] && [ "$(systemctl is-active ${SERVICE})" != inactive ]; then
  trap 'systemctl start ${SERVICE}' EXIT
  trap 'exit 130' HUP INT TERM
  systemctl stop ${SERVICE}
fi
# As the service's user, so that the data stays its own, but able to reach the files that root names.
umask 077
setpriv --reuid ${USER} --regid ${USER} --init-groups --securebits +no_setuid_fixup \\
  --inh-caps +dac_override --ambient-caps +dac_override \\
  ${CURRENT}/node ${CURRENT}/${entry} "$@"
`

/** In both languages, because the next operator may read the other. */
export const SETTINGS_TEXT = `# 共拟的设置，升级时保留。去掉行首的 # 即可启用，改完运行：
# Gongni's settings, which an upgrade keeps. Remove a line's # to use it, and then run:
#   sudo systemctl restart gongni

# 显示在首页底部的备案号 / The ICP number for the foot of the entry pages
#GONGNI_ICP=京ICP备00000000号-1

# 每日备份的第二份，请放在另一块磁盘上 / A second copy of the daily backups, on another disk
# 先建好文件夹 / Make the folder first: sudo install -d -o ${USER} -m 700 /mnt/backup/gongni
#GONGNI_BACKUP_DIR=/mnt/backup/gongni
`
