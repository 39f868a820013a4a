/** The client's real sessions in Node against a real server, over a network that a test controls. */
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb'
import { onTestFinished, vi } from 'vitest'
import { WebSocket as NodeSocket } from 'ws'
import * as Y from 'yjs'
import { openPlan } from '../../client/sync/session/openPlan.ts'
import type { PlanSession } from '../../client/sync/planSession.ts'
import { saveStatusOf } from '../../client/sync/status/saveStatus.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { BODY } from '#shared/text/schema.ts'
import { FROM_HEADER } from '#shared/wire/api.ts'
import type { Person } from './relayProcess.ts'

const realFetch = fetch

export const until = (holds: () => boolean): Promise<unknown> =>
  vi.waitUntil(holds, { timeout: 30_000, interval: 10 })

/** One person's computer. */
export class Device {
  readonly person: Person
  readonly Socket: typeof WebSocket
  network: 'online' | 'offline' | 'http-only' | 'socket-only' = 'online'
  private readonly sockets = new Set<NodeSocket>()
  /** Frames stuck in a stalled direction. */
  private readonly stuck: Record<'up' | 'down', (() => void)[] | null> = { up: null, down: null }
  /** The uplink stalls at the first frame for which this holds. */
  stallAt: ((frame: Uint8Array) => boolean) | null = null

  constructor(person: Person) {
    this.person = person
    const pass = (direction: 'up' | 'down', deliver: () => void): void => {
      if (this.stuck[direction] === null) deliver()
      else this.stuck[direction].push(deliver)
    }
    const opened = (socket: NodeSocket): void => {
      this.sockets.add(socket)
      if (this.network === 'offline' || this.network === 'http-only') queueMicrotask(() => socket.terminate())
    }
    const sending = (frame: Uint8Array): void => {
      if (this.stallAt?.(frame) === true) this.stall('up')
    }
    class Socket extends NodeSocket {
      constructor(url: string, protocols: string[]) {
        super(new URL(new URL(url).pathname, person.server.url), protocols, {
          headers: { cookie: person.cookie, origin: person.server.url },
        })
        opened(this)
      }

      override send(frame: Uint8Array): void {
        sending(frame)
        pass('up', () => super.send(frame))
      }

      override emit(event: string, ...args: unknown[]): boolean {
        if (event !== 'message') return super.emit(event, ...args)
        pass('down', () => super.emit(event, ...args))
        return true
      }
    }
    this.Socket = Socket as unknown as typeof WebSocket
  }

  /** Opens the plan in a new tab. */
  async open(plan: PlanId): Promise<PlanSession> {
    const opened = openPlan(this.person.me, plan, { Socket: this.Socket })
    onTestFinished(() => opened.close())
    return vi.waitUntil(() => opened.session.get(), { timeout: 30_000, interval: 10 })
  }

  /** Goes offline; stuck frames are lost. */
  cut(): void {
    this.network = 'offline'
    this.stuck.up = this.stuck.down = this.stallAt = null
    for (const socket of this.sockets) socket.terminate()
    this.sockets.clear()
  }

  stall(...directions: ('up' | 'down')[]): void {
    for (const direction of directions) this.stuck[direction] ??= []
  }

  hasStuck(direction: 'up' | 'down'): boolean {
    return (this.stuck[direction]?.length ?? 0) > 0
  }

  resume(): void {
    const frames = [...(this.stuck.up ?? []), ...(this.stuck.down ?? [])]
    this.stuck.up = this.stuck.down = this.stallAt = null
    for (const deliver of frames) deliver()
  }
}

/** Gives these devices a browser's globals. A request that names no sender goes out as the first one's. */
export function stubBrowser(first: Device, ...others: Device[]): void {
  const { url } = first.person.server
  vi.stubGlobal('IDBKeyRange', IDBKeyRange)
  vi.stubGlobal('indexedDB', new IDBFactory())
  vi.stubGlobal('location', new URL(url))
  vi.stubGlobal('fetch', async (path: string, init: RequestInit = {}) => {
    if (!path.startsWith('/')) return realFetch(path, init)
    const headers = new Headers(init.headers)
    const { person, network } =
      others.find((one) => one.person.me.user.id === headers.get(FROM_HEADER)) ?? first
    if (network === 'offline' || network === 'socket-only') throw new TypeError('no network')
    headers.set('cookie', person.cookie)
    headers.set('origin', url)
    return realFetch(`${url}${path}`, { ...init, headers })
  })
}

export const textOf = ({ doc }: { doc: Y.Doc }): string =>
  blocksOfDoc(doc)
    .blocks.map(({ text }) => text)
    .join('\n')

export const isSaved = (session: PlanSession): boolean => saveStatusOf(session.facts.get()).kind === 'saved'

/** Waits until these sessions are saved and show one text, and returns it. */
export async function converged(first: PlanSession, ...others: PlanSession[]): Promise<string> {
  await until(() => isSaved(first) && others.every((one) => isSaved(one) && textOf(one) === textOf(first)))
  return textOf(first)
}

function find(doc: Y.Doc, words: string): { text: Y.XmlText; at: number } {
  for (const text of doc.getXmlFragment(BODY).createTreeWalker(() => true))
    if (text instanceof Y.XmlText && text.toJSON().includes(words))
      return { text, at: text.toJSON().indexOf(words) }
  throw new Error(`not in the text: ${words}`)
}

/** Deletes words and types others in their place, key by key. */
export function retype({ doc }: { doc: Y.Doc }, words: string, typed: string): void {
  const { text, at } = find(doc, words)
  text.delete(at, words.length)
  for (let index = 0; index < typed.length; index++) text.insert(at + index, typed.charAt(index))
}

export function typeAfter({ doc }: { doc: Y.Doc }, words: string, typed: string): void {
  const { text, at } = find(doc, words)
  text.insert(at + words.length, typed)
}
