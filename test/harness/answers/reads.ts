/** Every GET route without optional parameters, and the papers. */
import type { ProbedRelease } from '../released.ts'
import type { ProbeClient } from './client.ts'

const FORMATS = ['docx', 'xlsx', 'csv', 'ics', 'md', 'html', 'json']

/** Only these plans are exported: a user gets 30 downloads and links a minute, and the clock stands still. */
const EXPORTED: Record<ProbedRelease, string[]> = {
  '38e9a3d': ['edited'],
  '14b10f7': ['draft', 'amendment'],
  a793e3d: ['adopted', 'closedRich', 'scheme'],
  e98e80d: ['suggested', 'adopted', 'summary'],
}

/** The plans whose papers are downloaded. */
const WITH_PAPERS: Record<ProbedRelease, string[]> = {
  '38e9a3d': [],
  '14b10f7': ['amendment'],
  a793e3d: ['adopted'],
  e98e80d: ['ballot', 'adopted'],
}

/** Stands for a secret that only a write hands out. The writes follow the real ones. */
const UNKNOWN = 'unknownunknownunknownA'

async function pathValues(client: ProbeClient, reader: string): Promise<Record<string, string[]>> {
  const { plans, files = {}, submissions = {}, member } = client.fixture
  const templates: { id: string }[] = await (await client.send(reader, 'GET /api/templates')).json()
  // `created` is only in the fixture's browser.
  const stored = Object.entries(plans).flatMap(([name, id]) => (name === 'created' ? [] : id))
  return {
    plan: stored,
    id: stored,
    format: FORMATS,
    user: [member?.me.user.id ?? UNKNOWN],
    seq: ['1'],
    hash: Object.values(files),
    image: Object.values(files).slice(0, 1),
    submission: Object.keys(submissions),
    template: templates.map(({ id }) => id),
    ticket: [UNKNOWN],
    token: [UNKNOWN],
  }
}

function pathsOf(route: string, values: Record<string, string[]>): string[] {
  const [parameter, name = ''] = /\{(\w+)\}/u.exec(route) ?? []
  if (parameter === undefined) return [route]
  if (values[name] === undefined) throw new Error(`No value for ${parameter} in ${route}`)
  return values[name].flatMap((value) => pathsOf(route.replace(parameter, value), values))
}

export async function probeReads(client: ProbeClient, routes: readonly string[]): Promise<void> {
  const { release, plans, publicPage } = client.fixture
  const [reader = '', ...others] = Object.keys(client.people)
  const values = await pathValues(client, reader)
  const exported = EXPORTED[release].map((name) => plans[name] ?? '')
  // The document is compared by its requests.
  for (const route of routes.filter((path) => path !== '/openapi.json')) {
    const isExport = route.includes('/export/')
    for (const path of pathsOf(route, isExport ? { ...values, plan: exported } : values)) {
      await client.probe(reader, `GET /api${path}`)
      // A member reads what the chair does, and a federation has routes of its own.
      const isFederation = route.startsWith('/federation/')
      for (const who of others)
        if (isFederation ? who === 'federation' : who === 'delegate' || who === 'guest')
          await client.probe(who, `GET /api${path}`)
    }
  }
  for (const path of ['/healthz', '/readyz', '/api/me', '/api/plans', ...(publicPage ? [publicPage] : [])])
    await client.probe('nobody', `GET ${path}`)
}

export async function probePapers(
  client: ProbeClient,
  name: string,
  who: string,
  kind?: string,
): Promise<void> {
  const request = `POST /api/plans/${client.fixture.plans[name]}/downloads`
  const note = kind ?? 'papers'
  const { status, body } = await client.probe(
    who,
    request,
    { materials: { today: '2026-12-28', kind } },
    note,
  )
  if (status < 300) await client.follow(who, body.path, `${note} of ${name}`)
}

export async function probeAllPapers(client: ProbeClient): Promise<void> {
  for (const name of WITH_PAPERS[client.fixture.release]) {
    await probePapers(client, name, 'chair')
    await probePapers(client, name, 'chair', 'binder')
    if ('delegate' in client.people) await probePapers(client, name, 'delegate')
  }
}
