/** Collects every byte that one caller can get from the server. */
import { isUtf8 } from 'node:buffer'
import type { WebSocket } from 'ws'
import * as Y from 'yjs'
import { TOOLS } from '../../../server/plugins/mcp/tools.ts'
import type { Admitted } from '../../../server/relay/transport/upgrade.ts'
import { openStamp } from '#shared/documents/review/stamp.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { WordStamp } from '#shared/reading/inputs/docx/stamp.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { digestRequestFrame } from '#shared/wire/messages.ts'
import type { Route } from '#shared/wire/route.ts'
import { ROUTE_TABLE } from '#shared/wire/routeTable.ts'
import { MemorySocket } from '../../harness/inProcessRelay.ts'
import { Client, ready } from '../../harness/rawClient.ts'
import type { TestApp } from '../../harness/testApp.ts'
import { attemptsAt, type Choices, takes } from './requests.ts'
import { stampsIn, unpack } from './unpack.ts'

const METHODS = ['GET', 'POST', 'PATCH', 'PUT', 'DELETE']

/** Reading comes first, because a writer's other requests destroy things, and some end her session. */
const rankOf = ({ method, path }: Route): number =>
  /logout|handover|committee\/move/u.test(path) ? METHODS.length : METHODS.indexOf(method)

const ROUTES: Route[] = Object.values(ROUTE_TABLE)
  .flatMap((group) => Object.values(group))
  // It is slow to make, and made of the table alone.
  .filter(({ path }) => path !== '/openapi.json')
  .toSorted((a, b) => rankOf(a) - rankOf(b))

/** The routes that take a stamp's `sender`. */
const STAMP_ROUTES = ROUTES.filter((route) => takes(route, 'sender'))

/** Downloads, calendar feeds and public pages that a response offers. */
const LINK = /"(?:path|url)":"(?:http:\/\/[^/"]+)?(\/(?:api|public)\/[^"]+)"/gu
const KEY = /"([\w-]{43})"/gu

export class Received {
  /** By place, each distinct part as a Latin-1 string, which has one character for each byte. */
  private readonly parts = new Map<string, Set<string>>()
  private readonly app: TestApp
  private readonly base: string
  private readonly credentials: Record<string, string>
  private readonly watchers: Client[] = []
  private readonly unopened: WordStamp[] = []

  constructor(app: TestApp, base: string, credentials: Record<string, string> = {}) {
    this.app = app
    this.base = base
    this.credentials = { origin: app.url, ...credentials }
  }

  /** Where these bytes were. */
  placesOf(secret: string | Uint8Array | RegExp): string[] {
    const wanted = secret instanceof RegExp ? secret : Buffer.from(secret).toString('latin1')
    const has = (part: string): boolean =>
      typeof wanted === 'string'
        ? part.includes(wanted)
        : wanted.test(part) && isUtf8(Buffer.from(part, 'latin1'))
    return [...this.parts].flatMap(([place, parts]) => ([...parts].some(has) ? place : []))
  }

  /** Syncs `doc` over a socket. Null if the route refuses one. `schema` null is a stock y-websocket client. */
  async connect(plan: PlanId, place: string, schema: number | null, doc: Y.Doc): Promise<Client | null> {
    const admitted: Admitted[] = []
    const headers = { ...this.credentials, upgrade: 'websocket' }
    await this.app.hono.request(
      `/sync/text/${plan}`,
      { headers },
      { admit: (as: Admitted) => admitted.push(as) },
    )
    const person = admitted[0]?.person
    if (person === undefined) return null
    const member = { user: person.user.id, name: person.user.name, session: person.session }
    const socket = new MemorySocket(this.app.relay, plan, member, schema)
    socket.on('message', (frame: ArrayBuffer) => this.add(place, new Uint8Array(frame)))
    return ready(new Client(socket as unknown as WebSocket, doc))
  }

  /** Stays connected to a plan, until `settle`. */
  async watch(plan: PlanId): Promise<void> {
    const client = await this.connect(plan, 'broadcast', SCHEMA_VERSION, new Y.Doc())
    if (client !== null) this.watchers.push(client)
  }

  /** The answer to a digest request follows all broadcasts. */
  async settle(): Promise<void> {
    for (const client of this.watchers.splice(0)) {
      client.raw(digestRequestFrame())
      await client.until(() => client.digests > 0)
      client.close()
    }
  }

  /** A first sync, and one that catches up from the plan's first update. */
  async sync(plan: PlanId, first: Uint8Array): Promise<void> {
    for (const schema of [SCHEMA_VERSION, null]) {
      const earlier = new Y.Doc()
      Y.applyUpdate(earlier, first)
      ;(
        await this.connect(plan, schema === null ? 'stock client' : 'first sync', schema, new Y.Doc())
      )?.close()
      ;(await this.connect(plan, 'catch-up', schema, earlier))?.close()
    }
  }

  /** Calls each tool without input, which those that read do not take. */
  async callTools(tokens: readonly string[]): Promise<void> {
    for (const token of tokens)
      for (const name of Object.keys(TOOLS)) {
        const body = JSON.stringify({
          jsonrpc: '2.0',
          id: 1,
          method: 'tools/call',
          params: { name, arguments: {} },
        })
        await this.fetch('mcp', '/mcp', {
          method: 'POST',
          body,
          headers: { authorization: `Bearer ${token}` },
        })
      }
  }

  /** Tries each stamp with each plan's id, and with every key that some route gives for it. */
  async openStamps(stamps: readonly WordStamp[], choices: Choices): Promise<void> {
    for (const stamp of stamps) {
      const keys: (string | null)[] = [null]
      for (const route of STAMP_ROUTES)
        for (const { url, init, type } of attemptsAt(route, { ...choices, sender: [stamp.version] })) {
          const body = await this.fetch(route.path, url, init, type)
          for (const [, key = ''] of body.toString().matchAll(KEY)) keys.push(key)
        }
      for (const plan of choices['plan'] ?? [])
        for (const key of keys)
          this.add('stamp', Buffer.from(JSON.stringify(openStamp(String(plan), stamp, key))))
    }
  }

  /** Every route of the table, the links that they answer with, and the stamps in those files. */
  async callRoutes(choices: Choices): Promise<void> {
    for (const route of ROUTES)
      for (const { url, init, type } of attemptsAt(route, choices)) {
        const body = await this.fetch(route.path, url, init, type)
        const place =
          typeof init.body === 'string' && init.body.includes('"materials"') ? 'papers' : route.path
        for (const [, link = ''] of body.toString().matchAll(LINK)) await this.fetch(place, link)
        await this.openStamps(this.unopened.splice(0), choices)
      }
  }

  async fetch(
    place: string,
    url: string,
    init: RequestInit = {},
    type = 'application/json',
  ): Promise<Buffer> {
    // Past the rate limits.
    this.app.clock += 5_000
    const headers = {
      ...this.credentials,
      accept: 'application/json, text/event-stream',
      'content-type': type,
      ...Object.fromEntries(new Headers(init.headers)),
    }
    const response = await fetch(this.base + url, { ...init, headers })
    const body = Buffer.from(await response.bytes())
    if (response.status === 429 || response.status === 500) throw new Error(`${url}: ${response.status}`)
    this.add(place, Buffer.from(decodeURIComponent(response.headers.get('content-disposition') ?? '')))
    this.add(place, body)
    return body
  }

  private add(place: string, bytes: Uint8Array): void {
    const parts = this.parts.get(place) ?? new Set()
    this.parts.set(place, parts)
    if (parts.has(Buffer.from(bytes).toString('latin1'))) return
    const unpacked = unpack(bytes)
    for (const part of unpacked) parts.add(part.toString('latin1'))
    this.unopened.push(...stampsIn(unpacked))
  }
}
