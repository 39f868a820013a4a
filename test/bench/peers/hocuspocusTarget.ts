import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import * as encoding from 'lib0/encoding'
import { MESSAGE, SYNC, syncFrame } from '../../../shared/wire/messages.ts'
import { LoadSocket } from '../relaySocket.ts'
import { spawnServer, type Target } from '../relayTargets.ts'
import { ASK_ALL } from '../relayText.ts'

/** Message type 2 (auth), subtype 0 (token), and an empty token. */
const AUTHENTICATE = Uint8Array.of(2, 0, 0)
/** The message type that acknowledges an update. */
const SYNC_STATUS = 8
const SYNC_TIMEOUT_MS = 30_000

/** Hocuspocus uses y-websocket's messages, each prefixed with the document's name. */
class HocuspocusSocket extends LoadSocket {
  private readonly prefix: Uint8Array

  constructor(url: string, name: string, onMessage: (message: Buffer) => void) {
    const prefix = encoding.encode((encoder) => encoding.writeVarString(encoder, name))
    super(url, {}, (message) => onMessage(message.subarray(prefix.length)))
    this.prefix = prefix
  }

  override send(payload: Uint8Array): void {
    super.send(Buffer.concat([this.prefix, payload]))
  }
}

/** Opens a document, sends `request` and waits for its reply. Later messages go to `onMessage`. */
async function connect(
  url: string,
  name: string,
  request: Uint8Array,
  isReply: (message: Buffer) => boolean,
  onMessage?: (message: Buffer) => void,
): Promise<LoadSocket> {
  const { promise, resolve, reject } = Promise.withResolvers<void>()
  let hasReply = false
  const socket = new HocuspocusSocket(url, name, (message) => {
    if (hasReply) return onMessage?.(message)
    hasReply = isReply(message)
    if (hasReply) resolve()
  })
  await socket.opened
  socket.send(AUTHENTICATE)
  socket.send(request)
  setTimeout(() => reject(new Error('Hocuspocus did not reply')), SYNC_TIMEOUT_MS).unref()
  await promise
  return socket
}

const isSyncStep2 = ([type, step]: Buffer): boolean => type === MESSAGE.sync && step === SYNC.step2

export async function hocuspocus(): Promise<Target> {
  const folder = mkdtempSync(join(tmpdir(), 'gongni-peer-'))
  const { url, pid, end } = await spawnServer(join(import.meta.dirname, 'hocuspocusServer.ts'), folder)
  /** A plan's creator stays until the next client is in, so that the document is not unloaded in between. */
  const creators = new Map<string, LoadSocket>()
  return {
    name: 'Hocuspocus',
    pid,
    plan: async (first) => {
      const name = `plan${creators.size}`
      const update = syncFrame(SYNC.update, first)
      creators.set(name, await connect(url, name, update, ([type]) => type === SYNC_STATUS))
      return name
    },
    open: async (name, onMessage) => {
      const socket = await connect(url, name, ASK_ALL, isSyncStep2, onMessage)
      creators.get(name)?.close()
      return socket
    },
    restart: null,
    disk: null,
    end: async () => {
      await end()
      rmSync(folder, { recursive: true })
    },
  }
}
