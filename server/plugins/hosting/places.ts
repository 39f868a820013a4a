/** Where an installation keeps things, and the names that it takes. */

export const USER = 'gongni'
export const SERVICE = 'gongni.service'
export const SYSTEMD_UNIT = `/etc/systemd/system/${SERVICE}`
export const SETTINGS = '/etc/gongni/gongni.env'
export const DATA = '/var/lib/gongni'
/** Not in /usr/local/bin, where `npm install --global` has its own. Root's PATH has this folder first. */
export const COMMAND = '/usr/local/sbin/gongni'
/** Holds copies of the program, and a link to the one in use. */
export const PROGRAMS = '/usr/local/lib/gongni'
export const CURRENT = `${PROGRAMS}/current`

export const CADDY = 'caddy.service'
export const CADDYFILE = '/etc/caddy/Caddyfile'

export type Site = { domain: string; port: number }
