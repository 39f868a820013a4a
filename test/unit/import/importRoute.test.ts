import { beforeEach, expect, test } from 'vitest'
import { createApiToken } from '../../../server/features/people/apiTokens.ts'
import { blankPlan } from '../../../server/cli/blankPlan.ts'
import { readPlan } from '../../../server/library/index.ts'
import { decode } from '../../../server/store/text/textJobs.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { MAX_IMPORT_BYTES } from '#shared/plan/validation/limits.ts'
import { RefusalBody } from '#shared/plan/validation/refusals.ts'
import type { Role } from '#shared/record/roles.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { PlanImported } from '#shared/wire/routes/imports.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { COLLECTION, illustratedFile, MARKDOWN, PICTURE } from '../../fixtures/importFiles.ts'
import { adopt } from '../../harness/adoption.ts'
import { Answer, newId, TestApp, type Visitor } from '../../harness/testApp.ts'

type Credentials = Record<string, string>

let app: TestApp
let chair: Visitor
let id: PlanId
beforeEach(async () => {
  app = new TestApp()
  chair = await app.chair()
  id = PlanId.parse(newId())
})

async function put(
  plan: PlanId,
  file: string | Uint8Array<ArrayBuffer>,
  query = 'name=plan.md',
  credentials: Credentials = { cookie: chair.cookie, origin: app.url },
): Promise<Answer> {
  const init = { method: 'PUT', body: file, headers: credentials }
  const response = await app.hono.request(`/api/imports/${plan}?${query}`, init, {})
  return new Answer(response.status, response.headers, await response.json())
}

/** As `gongni token --plan new` makes it. */
async function tokenWithPlan(role: Role = 'member'): Promise<{ plan: PlanId; bearer: Credentials }> {
  const committee = (await chair.me()).committee.id
  const { token, ...made } = await createApiToken(app.store, committee, role, app.clock)
  const plan = await app.store.transaction(() => blankPlan(app.store, { ...made, committee }, app.clock))
  return { plan, bearer: { authorization: `Bearer ${token}` } }
}

const textOf = async (plan: PlanId) => blocksOfDoc(decode(await app.store.texts.encoded(plan)))
const linesOf = async (plan: PlanId): Promise<string[]> => (await textOf(plan)).blocks.map(({ text }) => text)
const withoutIds = (value: unknown): unknown =>
  JSON.parse(JSON.stringify(value, (key, field: unknown) => (key === 'block' ? undefined : field)))

test('a session makes a plan that reads as the file does, with the screen’s setting and first version', async () => {
  const answer = await put(id, MARKDOWN)
  expect(answer.said).toBe('201')
  expect(answer.as(PlanImported)).toMatchObject({
    plan: { id, title: 'Garden club plan 2027' },
    imported: true,
    parts: 1,
    omitted: [],
  })
  const { plan } = (await chair.send('GET', `/plans/${id}/plan`)).as(TypedPlan)
  expect(plan.monthly).toHaveLength(2)
  expect(withoutIds(plan)).toEqual(withoutIds(await readPlan(MARKDOWN)))
  expect((await textOf(id)).front.fields).toBe('annex')
  expect(await app.store.versions.list(id)).toMatchObject([{ upto: 1, name: 'As imported' }])
})

test.each(['new', 'blank'])(
  'a repeated request changes nothing, and another file is refused: %s',
  async (kind) => {
    const { plan, bearer } = kind === 'new' ? { plan: id, bearer: undefined } : await tokenWithPlan()
    const send = (text: string): Promise<Answer> => put(plan, text, undefined, bearer)
    const answers = await Promise.all([send(MARKDOWN), send(MARKDOWN)])
    expect(answers.map(({ said }) => said).sort()).toEqual(['200', '201'])
    const before = await app.store.plans.find(plan)
    expect((await send(MARKDOWN)).as(PlanImported).imported).toBe(false)
    expect((await send(`${MARKDOWN}\nMore.`)).said).toBe('409 conflict')
    expect(await app.store.plans.find(plan)).toEqual(before)
    expect((await linesOf(plan)).filter((line) => line === 'Garden club plan 2027')).toHaveLength(1)
  },
)

test('of two people who import into one blank plan at once, one is refused', async () => {
  const { plan, bearer } = await tokenWithPlan()
  const answers = await Promise.all([put(plan, 'One'), put(plan, 'Two', undefined, bearer)])
  expect(answers.map(({ said }) => said).sort()).toEqual(['201', '409 conflict'])
  expect(await linesOf(plan)).toHaveLength(1)
})

test('[H8] a token imports only into its own plan, and only as a writer', async () => {
  const [own, other, reader] = [await tokenWithPlan(), await tokenWithPlan(), await tokenWithPlan('reader')]
  for (const plan of [id, other.plan])
    expect((await put(plan, MARKDOWN, undefined, own.bearer)).said).toBe('404 not-found')
  expect((await put(reader.plan, MARKDOWN, undefined, reader.bearer)).said).toBe('403 not-allowed')
  expect(await app.store.plans.isIdTaken(id)).toBe(false)
  expect((await put(own.plan, MARKDOWN, undefined, own.bearer)).said).toBe('201')
  await put(id, MARKDOWN)
  expect(await linesOf(own.plan)).toEqual(await linesOf(id))
  expect(await app.store.versions.list(own.plan)).toContainEqual(
    expect.objectContaining({ upto: 2, name: 'As imported' }),
  )
})

test('a blank plan keeps its title only if the file has none', async () => {
  const [kept, replaced] = [await chair.plan('2027年工会工作计划'), await chair.plan('2027年工会工作计划')]
  expect((await put(kept, '一、工作目标\n1、新建小组6个。')).as(PlanImported).plan.title).toBe(
    '2027年工会工作计划',
  )
  expect((await put(replaced, MARKDOWN)).as(PlanImported).plan.title).toBe('Garden club plan 2027')
})

test('an adopted plan and one in the trash take no import', async () => {
  const [adopted, deleted] = [await chair.plan(), await chair.plan()]
  await adopt(chair, adopted)
  await chair.send('DELETE', `/plans/${deleted}`)
  expect((await put(adopted, MARKDOWN)).said).toBe('409 plan-frozen')
  expect((await put(deleted, MARKDOWN)).said).toBe('404 not-found')
})

test.each(['docx', 'json'] as const)('the images of a %s file are stored', async (format) => {
  const file = await illustratedFile(format)
  const { plan, bearer } = await tokenWithPlan()
  await put(id, file, `name=plan.${format}`)
  await put(plan, file, `name=plan.${format}`, bearer)
  for (const one of [id, plan])
    expect((await app.store.files.find(one, PICTURE.hash))?.bytes).toEqual(PICTURE.bytes)
})

test('a collection needs a part, and what is left out is listed', async () => {
  const name = 'name=plans.txt'
  for (const query of [name, `${name}&part=3`])
    expect((await put(id, COLLECTION, query)).as(RefusalBody).invalid).toEqual({
      in: 'query',
      field: 'part',
      reason: 'Expected a number from 1 to 2, for the plans in the file',
    })
  const { parts, omitted } = (await put(id, COLLECTION, `${name}&part=2`)).as(PlanImported)
  expect([parts, omitted.map(({ kind }) => kind)]).toEqual([2, ['clutter', 'preface']])
  expect((await linesOf(id)).join()).toMatch(/^(?!.*小组).*讲座/u)
  const all = await put(PlanId.parse(newId()), COLLECTION, `${name}&part=1&keepAll=true`)
  expect(all.as(PlanImported)).toMatchObject({ parts: 3, omitted: [] })
})

test.each([
  ['', '400 malformed', 'contains no text'],
  ['%PDF-1.4', '400 malformed', 'is a PDF'],
  ['PK\x03\x04 cut short', '400 malformed', 'is damaged'],
  ['{"format":"gongni-plan"', '400 malformed', 'not a Gongni JSON export'],
  ['a\n'.repeat(50_001), '413 too-large', 'over 50,000 paragraphs'],
])('an unreadable file is explained, and makes no plan (%#)', async (file, said, reason) => {
  const answer = await put(id, file)
  expect([answer.said, answer.as(RefusalBody).invalid?.reason]).toEqual([
    said,
    expect.stringContaining(reason),
  ])
  expect(await app.store.plans.isIdTaken(id)).toBe(false)
})

test('[P7] the size limit and the disk quota apply', async () => {
  expect((await put(id, new Uint8Array(MAX_IMPORT_BYTES + 1))).said).toBe('413 too-large')
  app.relay.diskQuota.forUser((await chair.me()).user.id, '').consume(2 ** 40)
  expect((await put(id, MARKDOWN)).said).toBe('429 too-many')
})
