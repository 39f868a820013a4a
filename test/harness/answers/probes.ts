/** The probes that record.ts puts to a release, and releasedAnswers.test.ts to today's code. */
import type { ProbedRelease } from '../released.ts'
import { type Answers, type Checkout, type Fixture, fixtureOf } from './checkout.ts'
import { ProbeClient } from './client.ts'
import { probeCommands, probeSummary } from './commands.ts'
import { type OpenApi, probeSettings, requestShapes } from './contract.ts'
import { probeAllPapers, probeReads } from './reads.ts'
import { probeWrites } from './writes.ts'

const RELEASES: ProbedRelease[] = ['38e9a3d', '14b10f7', 'a793e3d', 'e98e80d']

const getRoutes = (answers: Answers): string[] =>
  Object.keys(answers).flatMap((name) => /^request GET (.*)/u.exec(name)?.[1] ?? [])

async function onServer(
  checkout: Checkout,
  fixture: Fixture,
  steps: (client: ProbeClient) => Promise<void>,
): Promise<Answers> {
  const client = new ProbeClient(checkout, fixture)
  try {
    await client.server.start()
    await steps(client)
    return client.answers
  } finally {
    await client.server.remove()
  }
}

async function probeRoutes(checkout: Checkout, fixture: Fixture, recorded?: Answers): Promise<Answers> {
  const reads = await onServer(checkout, fixture, async (client) => {
    const document: OpenApi = await (await client.send('nobody', 'GET /api/openapi.json')).json()
    Object.assign(client.answers, requestShapes(document))
    await probeReads(client, getRoutes(recorded ?? client.answers))
    await probeAllPapers(client)
  })
  if (fixture.release !== 'e98e80d') return reads
  const writes = await onServer(checkout, fixture, async (client) => {
    await probeWrites(client)
    Object.assign(client.answers, await probeSummary(checkout, fixture, client.server.data))
  })
  return { ...reads, ...writes }
}

/** Reads the routes that `recorded` has, or without it those of the checkout's own OpenAPI document. */
export async function probe(checkout: Checkout, recorded?: Answers): Promise<Answers> {
  const answers = await probeSettings(checkout)
  for (const fixture of RELEASES.map(fixtureOf)) {
    const parts = [probeRoutes(checkout, fixture, recorded), probeCommands(checkout, fixture)]
    // Both must have stopped their processes before an error is thrown.
    await Promise.allSettled(parts)
    Object.assign(answers, ...(await Promise.all(parts)))
  }
  return JSON.parse(JSON.stringify(answers))
}
