/** An office proxy on loopback. Whatever host is asked for, it connects to one local port only. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { pipeline } from 'node:stream'
import { onTestFinished } from 'vitest'

export type MockProxy = {
  /** With its password. */
  url: string
  /** The `host:port` of each tunnel that it opened. */
  tunnels: string[]
  close: () => unknown
}

export async function startProxy(targetPort: number, password = 'proxy-password'): Promise<MockProxy> {
  const tunnels: string[] = []
  const server = createServer().on('connect', ({ url = '', headers }, socket) => {
    if (headers['proxy-authorization'] !== `Basic ${btoa(`office:${password}`)}`) {
      socket.on('error', () => undefined).end('HTTP/1.1 407 Proxy Authentication Required\r\n\r\n')
      return
    }
    tunnels.push(url)
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    pipeline(socket, connect(targetPort, '127.0.0.1'), socket, () => undefined)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const close = (): void => void server.close()
  onTestFinished(close)
  const { port } = server.address() as AddressInfo
  return { url: `http://office:${password}@127.0.0.1:${port}`, tunnels, close }
}
