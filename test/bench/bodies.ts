/** The processor time that a server with a small heap spends on the longest and deepest bodies of every route. */
import { z } from 'zod'
import { MAX_JSON_BYTES, MAX_STRUCTURE_BYTES } from '#shared/plan/validation/limits.ts'
import { JSON_HEADER } from '#shared/reading/inputs/planJson.ts'
import { type Route, routeUrl } from '#shared/wire/route.ts'
import { eventApi } from '#shared/wire/routes/events.ts'
import { lostApi, MAX_LOST_AT_ONCE } from '#shared/wire/routes/lost.ts'
import { templateApi } from '#shared/wire/routes/templates.ts'
import { structureOf } from '../../server/lib/jsonStructure.ts'
import { randomId } from '../../server/store/secrets.ts'
import { invalidItems, JSON_ROUTES, type Position, positionsIn, sampleOf } from '../harness/longBodies.ts'
import { foundCommittee, type Person, Server } from '../harness/relayProcess.ts'
import { NO_QUOTAS } from '../harness/testServer.ts'
import { breaksLimit, sized } from './quick.ts'
import { cpuOf } from './relayTargets.ts'

const HEAP_MB = 512
const MAX_SECONDS = 1
/** Bytes left for the rest of the body. */
const MARGIN = 2_000
const RESTART_BYTES = 20_000_000
const KNOWN = { type: 'paragraph', marks: '' }
/** Stands for the caller's id. */
const AUTHOR = randomId()
const HOLE = '<hole>'

type Body = [name: string, json: string]
type Result = { name: string; status: number; seconds: number }

const bytesFor = ({ maxBodyBytes = MAX_JSON_BYTES }: Route): number => sized(maxBodyBytes - MARGIN, 500)

/** How many copies of a piece of JSON stay within both limits, so that the server has to parse them. */
const fitting = (piece: string, bytes: number): number =>
  Math.floor(
    Math.min(bytes / piece.length, (MAX_STRUCTURE_BYTES - MARGIN) / structureOf(Buffer.from(piece)).bytes),
  )

/** The most strings that a body can hold are this long. */
const longestText = (bytes: number): string => 'x'.repeat(bytes / fitting('"",', bytes) - 3)

const nested = (open: string, close: string, depth: number): string =>
  open.repeat(depth) + close.repeat(depth)

function* contentsAt(position: Position, bytes: number): Generator<Body> {
  const { container, item } = position
  const isArray = container instanceof z.ZodArray
  const entry = (json: string, index: number): string => (isArray ? json : `"k${index.toString(36)}":${json}`)
  const fill = (next: () => string, most = Infinity): string => {
    const length = Math.min(most, fitting(`${entry(next(), MAX_STRUCTURE_BYTES)},`, bytes))
    if (isArray && most === Infinity) return `[${`${next()},`.repeat(length).slice(0, -1)}]`
    const entries = Array.from({ length }, (_, index) => entry(next(), index)).join()
    return isArray ? `[${entries}]` : `{${entries}}`
  }
  for (const json of invalidItems(position)
    .slice(0, 2)
    .map((one) => JSON.stringify(one)))
    yield [`invalid ${json.slice(0, 4)}`, fill(() => json)]
  const { maxItems } = z.toJSONSchema(
    new z.ZodArray({ ...container.def, type: 'array', element: z.unknown() }),
  )
  const valid = JSON.stringify(sampleOf(item, KNOWN))
  yield ['valid', fill(() => (maxItems ? JSON.stringify(sampleOf(item, KNOWN)) : valid), maxItems)]
  const text = longestText(bytes)
  if (!maxItems && z.validate(item, text)) yield ['most strings', fill(() => `"${text}"`)]
  yield ['deep', nested('[', ']', fitting('[]', bytes))]
  if (!valid.endsWith('"children":[]}')) return
  const open = valid.slice(0, -2)
  yield ['deep nodes', `[${nested(open, ']}', fitting(valid, bytes))}]`]
  yield ['valid trees', fill(() => nested(open, ']}', 60))]
}

function suggestion(lists: object): object {
  const patch = { version: 1, cell: null, after: [], move: [], from: [], to: [], ...lists }
  const anchor = { block: 'b1', from: null, to: null, quote: '', before: '', after: '' }
  return { id: randomId(), body: { kind: 'comment', anchor, text: '', patch, fromDraft: {} } }
}

/** Its lists refer to each other, which no single long array shows. */
function longMove(type: string, bytes: number): string {
  const ids = Array.from({ length: bytes / 170 }, (_, index) => `b${index}`)
  const nodes = ids.map((id) => ({ type, attrs: { id }, runs: [], children: [] }))
  const places = [{ blocks: ids, above: [], below: [] }]
  return JSON.stringify(suggestion({ move: ids, places, from: nodes, to: nodes }))
}

/** Events that fill both limits together. */
function longOffer(author: string, count: number, bytes: number): string {
  const length = Math.floor((fitting('"",', bytes) / count) * 0.95)
  const after = Array.from<string>({ length }).fill(longestText(bytes))
  return JSON.stringify({
    events: Array.from({ length: count }, () => ({ ...suggestion({ after }), author, at: 1 })),
  })
}

/** A template's content is JSON inside a string. */
function* invalidTemplates(bytes: number): Generator<Body> {
  const front = { title: null, organisation: null, period: null, kind: null, numbering: ['', '', '', ''] }
  for (const list of ['body', 'files'])
    for (const count of [bytes / 20, bytes / 3]) {
      const file = JSON.stringify({ ...JSON_HEADER, front, body: [], [list]: HOLE })
      const content = file.replace(`"${HOLE}"`, `[${'{},'.repeat(count)}{}]`)
      yield [`content.${list} invalid {}`, JSON.stringify({ name: '模板', content })]
    }
}

function* bodiesOf(route: (typeof JSON_ROUTES)[number], author: string): Generator<Body> {
  const bytes = bytesFor(route)
  yield ['all bytes, long', `[${'{},'.repeat(bytes / 3)}{}]`]
  yield ['all bytes, deep', nested('[', ']', bytes / 2)]
  if (route.body === eventApi.append.body)
    for (const type of ['paragraph', 'image']) yield [`a move of many ${type}s`, longMove(type, bytes)]
  if (route.body === lostApi.offer.body)
    for (const count of [16, MAX_LOST_AT_ONCE])
      yield [`${count} long events`, longOffer(author, count, bytes)]
  if (route.body === templateApi.create.body) yield* invalidTemplates(bytes)
  for (const position of positionsIn(route.body, { ...KNOWN, author }).slice(0, sized(Infinity, 2)))
    for (const [name, json] of contentsAt(position, bytes))
      yield [
        `${position.path} ${name}`,
        JSON.stringify(position.around(HOLE)).replace(`"${HOLE}"`, () => json),
      ]
}

async function measure(
  { server, cookie }: Person,
  route: Route,
  plan: string,
  [kind, body]: Body,
): Promise<Result> {
  const name = `${route.method} ${route.path} ${kind}, ${Math.round(body.length / 1_000)} kB`
  const ids = Object.fromEntries(Object.keys(route.params?.shape ?? {}).map((key) => [key, plan]))
  const request = { method: route.method, headers: { cookie, origin: server.url, connection: 'close' }, body }
  const before = cpuOf(server.pid())
  try {
    const answer = await fetch(server.url + routeUrl(route, ids), request)
    await answer.arrayBuffer()
    return { name, status: answer.status, seconds: cpuOf(server.pid()) - before }
  } catch (cause) {
    throw new Error(`no answer to ${name}`, { cause })
  }
}

/** No request pays for what many earlier ones stored, in memory or on disk, so servers and plans are replaced. */
async function* measureAll(): AsyncGenerator<Result> {
  const settings = { ...NO_QUOTAS, NODE_OPTIONS: `--max-old-space-size=${HEAP_MB}` }
  const start = async (): Promise<Person> => foundCommittee(await new Server(settings).start())
  let chair = await start()
  let [plan, accepted] = ['', 0]
  const replaceAfter = async (bytes: number): Promise<void> => {
    if (accepted <= bytes) return
    await chair.server.remove()
    chair = await start()
    plan = ''
    accepted = 0
  }
  try {
    for (const route of JSON_ROUTES) {
      await replaceAfter(MAX_JSON_BYTES)
      for (const [name, json] of bodiesOf(route, AUTHOR)) {
        await replaceAfter(RESTART_BYTES)
        plan ||= await chair.createPlan('一、工作目标\n')
        const result = await measure(chair, route, plan, [name, json.replaceAll(AUTHOR, chair.me.user.id)])
        if (result.status < 300) [plan, accepted] = ['', accepted + json.length]
        yield result
      }
    }
  } finally {
    await chair.server.remove()
  }
}

export async function bodies(): Promise<void> {
  const results: Result[] = []
  for await (const result of measureAll()) results.push(result)
  results.sort((a, b) => b.seconds - a.seconds)
  console.log(
    `${results.length} bodies on a heap of ${HEAP_MB} MB; the slowest of each status, all threads counted`,
  )
  for (const [status, group] of Map.groupBy(results, (result) => result.status))
    console.log(`  ${status} × ${group.length}: ${group[0]?.seconds.toFixed(2)} s, ${group[0]?.name}`)
  const failed = results.filter(({ status, seconds }) => status >= 500 || breaksLimit(seconds > MAX_SECONDS))
  if (failed.length > 0)
    throw new Error(
      `a fault, or more than ${MAX_SECONDS} s:\n${failed.map(({ name, seconds }) => `${seconds.toFixed(2)} s, ${name}`).join('\n')}`,
    )
}
