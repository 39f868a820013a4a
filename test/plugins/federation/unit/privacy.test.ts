import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { affiliationApi } from '#shared/plugins/federation/routes/affiliation.ts'
import { federationApi } from '#shared/plugins/federation/routes/federation.ts'
import { correct, post } from '../../../harness/adoption.ts'
import { reported } from '../../../harness/progress.ts'
import { submitted } from './submitted.ts'

/** Every byte that the federation can get about a submission: its page, the overview, and both downloads. */
async function everything({ app, district, path }: Awaited<ReturnType<typeof submitted>>): Promise<string> {
  const texts = [path, '/federation/overview'].map(async (one) =>
    JSON.stringify((await district.send('GET', one)).body),
  )
  const files = [`${path}/download-link`, federationApi.workbookLink.path].map(async (one) => {
    const answer = await district.send('POST', one, { year: 2026, lang: 'zh-Hans', utcOffset: 480 })
    const file = await app.hono.request(answer.as(federationApi.wordLink.response).path)
    return Object.values(unzipSync(await file.bytes()))
      .map((part) => strFromU8(part))
      .join()
  })
  return (await Promise.all([...texts, ...files])).join()
}

test('[C3] a correction reaches the federation without its tallies or its reason', async () => {
  const federation = await submitted()
  const { app, school, plan, detail } = federation
  const { round, fingerprint } = (await app.store.frozenTexts.sealOf(plan)) ?? expect.fail()
  await correct(school, { plan, round, fingerprint }, { yes: 4, no: 1, date: '2026-01-07' }, '某某投了反对')
  expect((await detail()).adoption.date).toBe('2026-01-07')
  expect(await everything(federation)).not.toMatch(/某某|同意票|反对票|"(?:yes|present)":/u)
})

test('[C3] added work is a count, except what the chair includes', async () => {
  const federation = await submitted()
  const { app, school, plan, detail } = federation
  const planned = (await detail()).progress?.rows ?? []
  const add = async (title: string, more = {}) =>
    (
      await post(school, plan, {
        kind: 'row-added',
        title,
        section: null,
        span: null,
        unplanned: false,
        ...more,
      })
    ).id
  const adds = { title: '为某某申请大病救助', section: null, unplanned: true }
  await post(school, plan, reported({ date: '2026-01-08', adds, status: 'done' }))
  await add('某某的目标', { goal: { counting: 'sum', value: 3, unit: '次' } })
  await post(school, plan, { kind: 'row-hidden', row: await add('某某已隐藏'), hidden: true })
  await post(school, plan, { kind: 'row-merged', row: await add('某某并入'), into: planned[0]?.key ?? '' })
  await post(school, plan, { kind: 'row-renamed', row: planned[1]?.key ?? '', title: '慰问某某' })
  const key = await add('组织合唱比赛')
  expect(await everything(federation)).not.toMatch(/某某|合唱比赛/u)
  expect((await detail()).progress).toMatchObject({
    rows: planned.map(({ title }) => ({ title })),
    added: { total: 3, done: 1 },
  })

  const path = `/plans/${plan}/submission`
  expect((await (await app.join(school, 'reader', '赵强')).send('GET', path)).body).not.toHaveProperty(
    'addedWork',
  )
  await school.send('PUT', path, { year: 2026, includedWork: [key] })
  await school.send('PUT', path, { year: 2026 })
  await add('某某又一项')
  const status = (await school.send('GET', path)).as(affiliationApi.status.response)
  expect(status?.addedWork?.filter(({ isIncluded }) => isIncluded)).toMatchObject([{ key }])
  expect((await detail()).progress?.rows.at(-1)?.title).toBe('组织合唱比赛')
  expect(await everything(federation)).not.toContain('某某')

  await post(school, plan, { kind: 'row-renamed', row: key, title: '为某某募捐的合唱比赛' })
  expect(await everything(federation)).not.toMatch(/某某|合唱比赛/u)
  await school.send('PUT', path, { year: 2026, includedWork: [key] })
  expect((await detail()).progress?.rows.at(-1)?.title).toBe('为某某募捐的合唱比赛')
})
