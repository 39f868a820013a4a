/** Collects every byte that one person can get from the server about a plan. */
import { unzipSync } from 'fflate'
import { ExportFormat, ReportFormat, DownloadLink } from '#shared/documents/export/formats.ts'
import { MaterialKind } from '#shared/documents/papers/materials.ts'
import { openStamp } from '#shared/documents/review/stamp.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { STAMP_NAMESPACE } from '#shared/reading/inputs/docx/stamp.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import type { Route } from '#shared/wire/route.ts'
import { deviceApi } from '#shared/wire/routes/devices.ts'
import { sessionApi } from '#shared/wire/routes/session.ts'
import { ROUTE_TABLE } from '#shared/wire/routeTable.ts'
import { MemorySocket } from '../../harness/inProcessRelay.ts'
import type { Visitor } from '../../harness/testApp.ts'
import { probe } from '../committees/probe.ts'

const SIGN_OUT: Route[] = [sessionApi.logout, deviceApi.signOut]
const ROUTES = Object.values(ROUTE_TABLE)
  .flatMap((group) => Object.values(group))
  .filter((route) => !SIGN_OUT.includes(route))

/** Unpacks zips, the Office files in them, and Word's encrypted stamp. */
function unpack(bytes: Uint8Array, plan: PlanId): string {
  const text = Buffer.from(bytes).toString()
  if (text.startsWith('PK'))
    return Object.values(unzipSync(bytes))
      .map((entry) => unpack(entry, plan))
      .join('\n')
  const stamp = text.includes(STAMP_NAMESPACE) ? /<stamp[^>]*>([^<]+)/.exec(text)?.[1] : undefined
  const [format = '', tag = '', version = '', data = ''] = stamp?.split('.') ?? []
  return stamp === undefined
    ? text
    : `stamp: ${JSON.stringify(openStamp(plan, { format, tag, version, data }))}`
}

export class Received {
  /** By where it came from. */
  readonly texts = new Map<string, string>()
  private readonly visitor: Visitor
  private readonly plan: PlanId
  private readonly base: string

  constructor(visitor: Visitor, plan: PlanId, base: string) {
    this.visitor = visitor
    this.plan = plan
    this.base = base
  }

  /** The places that hold these words. */
  placesOf(words: string): string[] {
    return [...this.texts].flatMap(([place, text]) => (text.includes(words) ? place : []))
  }

  async openSocket(): Promise<void> {
    const { app } = this.visitor
    const user = (await this.visitor.me()).user.id
    const [session = ''] = await app.store.sessions.idsOf(user)
    const socket = new MemorySocket(app.relay, this.plan, { user, session }, SCHEMA_VERSION)
    socket.on('message', (frame: ArrayBuffer) => this.add('socket', new Uint8Array(frame)))
    await new Promise((resolve) => socket.once('open', resolve))
  }

  /** Every route of the table, and a search for `query`. */
  async callRoutes(query: string): Promise<void> {
    const { user, committee } = await this.visitor.me()
    for (const route of ROUTES) {
      const { url, init, type } = probe(route, this.plan, { user: user.id, committee: committee.id, query })
      await this.get(route.path, url, init, type)
    }
  }

  async downloadExports(): Promise<void> {
    const root = `/api/plans/${this.plan}`
    for (const format of ExportFormat.options)
      await this.get(format, `${root}/export/${format}?comments=true&year=2026`)
    for (const format of ReportFormat.options)
      await this.get(`report.${format}`, `${root}/export/${format}?report=consultation`)
  }

  async downloadMaterials(): Promise<void> {
    for (const kind of [undefined, ...MaterialKind.options]) {
      const materials = { kind, today: '2026-01-08' }
      const link = await this.visitor.send('POST', `/plans/${this.plan}/downloads`, { materials })
      await this.get(kind ?? 'zip', link.as(DownloadLink).path)
    }
  }

  private async get(place: string, url: string, init: RequestInit = {}, type = ''): Promise<void> {
    const { app, cookie } = this.visitor
    // Past the rate limits.
    app.clock += 5_000
    const headers = { origin: app.url, cookie, 'content-type': type }
    const response = await fetch(this.base + url, { ...init, headers })
    if (response.status === 429 || response.status >= 500) throw new Error(`${url}: ${response.status}`)
    this.add(place, await response.bytes())
  }

  private add(place: string, bytes: Uint8Array): void {
    this.texts.set(place, (this.texts.get(place) ?? '') + unpack(bytes, this.plan))
  }
}
