import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Server } from '../relayProcess.ts'
import { type Answers, type Checkout, ENVIRONMENT, type Fixture, masked } from './checkout.ts'
import { contentOf } from './content.ts'

/** The body is parsed JSON, or else the bytes. */
export type Reply = { status: number; body: ReturnType<typeof JSON.parse>; cookie: string }

/** Sends probes to a checkout's server on a fixture's database, and keeps the answers. */
export class ProbeClient {
  readonly answers: Answers = {}
  readonly server = new Server(ENVIRONMENT)
  readonly fixture: Fixture
  /** The header that signs each person in. */
  readonly people: Record<string, Record<string, string>> = {}
  /** Until the first write, every id and hash in an answer is repeatable. */
  private hasWritten = false
  private readonly checkout: Checkout

  constructor(checkout: Checkout, fixture: Fixture) {
    this.checkout = checkout
    this.fixture = fixture
    this.server.command = [process.execPath, checkout.program('server/main.ts')]
    writeFileSync(join(this.server.data, 'gongni.sqlite'), fixture.database)
    for (const who of ['chair', 'member', 'delegate', 'guest', 'federation'] as const)
      if (fixture[who]) this.people[who] = { cookie: fixture[who].cookie }
  }

  /** Sends a request such as `GET /api/plans`, without keeping the answer. */
  send(who: string, request: string, body?: unknown): Promise<Response> {
    const [method = '', path = ''] = request.split(' ')
    const { url } = this.server
    const isBytes = body instanceof Uint8Array
    const type = isBytes ? 'application/octet-stream' : 'application/json'
    this.hasWritten ||= method !== 'GET'
    return fetch(`${url}${path}`, {
      method,
      headers: { ...this.people[who], origin: url, 'content-type': type },
      ...(body !== undefined && { body: isBytes ? new Uint8Array(body) : JSON.stringify(body) }),
    })
  }

  async probe(who: string, request: string, body?: unknown, note = ''): Promise<Reply> {
    const response = await this.send(who, request, body)
    const { status, headers } = response
    if (status === 429 || status >= 500) throw new Error(`${who} ${request}: ${status}`)
    const bytes = Buffer.from(await response.arrayBuffer())
    const type = headers.get('content-type')
    const [file, omitted] = ['content-disposition', 'gongni-omitted'].map((name) => headers.get(name))
    const answer = { status, type, file, omitted, body: await contentOf(bytes) }
    const isKnown = (token: string): boolean => !this.hasWritten || this.fixture.database.includes(token)
    const name = this.nameOf(`${who} ${request}${note && ` (${note})`}`, isKnown)
    if (name in this.answers) throw new Error(`Two probes are named ${name}`)
    this.answers[name] = masked(answer, this.checkout, isKnown)
    return {
      status,
      body: type?.split(';')[0] === 'application/json' ? JSON.parse(bytes.toString()) : bytes,
      cookie: headers
        .getSetCookie()
        .map((cookie) => cookie.split(';')[0])
        .join('; '),
    }
  }

  /** Probes a link that an answer gave. */
  follow(who: string, link: string, note: string): Promise<Reply> {
    return this.probe(who, `GET ${new URL(link, this.server.url).pathname}`, undefined, note)
  }

  private nameOf(probe: string, isKnown: (token: string) => boolean): string {
    const { release, plans } = this.fixture
    const named = Object.entries(plans).reduce((text, [name, id]) => text.replace(id, `:${name}`), probe)
    return `${release} ${String(masked(named, this.checkout, isKnown))}`
  }
}
