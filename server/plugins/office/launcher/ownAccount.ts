/** Linux shows every account the browser's command line, which has the settings' secret. So the secret is not enough. */
import { readFile } from 'node:fs/promises'
import type { Socket } from 'node:net'
import type { HttpBindings } from '@hono/node-server'
import type { MiddlewareHandler } from 'hono'
import { errorResponse } from '../../../http/routes/errors.ts'

const ESTABLISHED = '01'

/** 127.0.0.1 and a port, as the kernel's table of sockets writes them. */
const loopback = (port = 0): string => `0100007F:${port.toString(16).toUpperCase().padStart(4, '0')}`

/** Whether this process's account opened the other end of a loopback connection. */
async function isOwn({ remoteAddress, remotePort, localPort }: Socket): Promise<boolean> {
  const wanted = `${loopback(remotePort)} ${loopback(localPort)} ${ESTABLISHED} `
  const row = (await readFile('/proc/net/tcp', 'utf8')).split('\n').find((line) => line.includes(wanted))
  return remoteAddress === '127.0.0.1' && row?.trim().split(/\s+/u)[7] === String(process.getuid?.())
}

export const requireOwnAccount: MiddlewareHandler<{ Bindings: HttpBindings }> = async (c, next) =>
  process.platform !== 'linux' || (await isOwn(c.env.incoming.socket))
    ? next()
    : errorResponse(c, 'signed-out')
