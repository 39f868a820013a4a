import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { DownloadLink } from '#shared/documents/export/formats.ts'
import { MAX_EXPORT_ROWS } from '#shared/plan/validation/limits.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { gongni } from '../../harness/command.ts'
import { zipEntry } from '../../harness/exporting.ts'
import { TestApp, newId, Visitor } from '../../harness/testApp.ts'

const get = async (app: TestApp, path: string, cookie = ''): Promise<Response> =>
  app.hono.request(path, { headers: { cookie } }, {})

test('a reader downloads Word with comments under an encoded file name', async () => {
  const app = new TestApp()
  const { chair, reader } = await app.committee()
  const plan = await chair.plan(SCHOOL_YEAR)
  await chair.comment(plan, '请补充经费')
  const response = await get(app, `/api/plans/${plan}/export/docx?comments=true`, reader.cookie)
  expect(response.headers.get('content-disposition')).toBe(
    `attachment; filename="plan.docx"; filename*=UTF-8''${encodeURIComponent('青杨路小学工会2026年工作计划（草案）.docx')}`,
  )
  expect(zipEntry(await response.bytes(), 'word/comments.xml')).toMatch(/王敏.*请补充经费/u)
})

test('anonymous users, unknown plans and formats, and a missing year are refused', async () => {
  const app = new TestApp()
  const { chair, plan } = await app.committee()
  const anonymous = new Visitor(app)
  const answers = await Promise.all([
    anonymous.send('GET', `/plans/${plan}/export/docx`),
    anonymous.send('POST', `/plans/${plan}/downloads`, { format: 'docx' }),
    chair.send('GET', `/plans/${newId()}/export/docx`),
    chair.send('GET', `/plans/${plan}/export/pdf`),
    chair.send('GET', `/plans/${plan}/export/ics?year=20xx`),
    chair.send('GET', `/plans/${plan}/export/ics`),
  ])
  expect(answers.map(({ status }) => status)).toEqual([401, 401, 404, 404, 400, 400])
})

test('a download link needs no cookie, and expires after ten minutes or when its owner loses access', async () => {
  const app = new TestApp()
  const { chair, reader, plan } = await app.committee()
  const request = (by: Visitor) => by.send('POST', `/plans/${plan}/downloads`, { format: 'csv' })
  const [chairs, readers] = [
    (await request(chair)).as(DownloadLink),
    (await request(reader)).as(DownloadLink),
  ]
  expect(await (await get(app, readers.path)).text()).toContain('兴趣小组')
  await chair.send('DELETE', `/members/${(await reader.me()).user.id}`)
  expect((await get(app, readers.path)).status).toBe(404)
  app.clock += 10 * 60_000
  expect(await (await get(app, chairs.path)).text()).toContain('已失效')

  const burst = await Promise.all(Array.from({ length: 31 }, () => request(chair)))
  expect(burst.filter(({ status }) => status === 429)).toHaveLength(1)
})

test('gongni export writes a stored plan', async () => {
  const app = new TestApp()
  const plan = await (await app.chair()).plan(SCHOOL_YEAR)
  const out = join(app.folder, 'plan.docx')
  expect(
    await gongni(
      'export',
      plan,
      '--to',
      'docx',
      '--letterhead',
      '校工会文件',
      '-o',
      out,
      '--data',
      app.folder,
    ),
  ).toMatchObject({ code: 0, out: `${out}\n` })
  expect(zipEntry(readFileSync(out), 'word/document.xml')).toMatch(/校工会文件.*教工书画展/u)
})

test('gongni export converts a file, asks for a missing year and never overwrites its input', async () => {
  const file = join(new TestApp().folder, 'plan.txt')
  const source = '20xx年工作计划\n一、月程安排\n三月份：\n春游'
  writeFileSync(file, source)
  const run = (...args: string[]) => gongni('export', file, '--to', ...args)
  expect(await run('ics', '-o', '-')).toMatchObject({ code: 2, err: expect.stringContaining('--year') })
  expect((await run('ics', '-o', '-', '--year', '2027')).out).toContain('DTSTART;VALUE=DATE:20270301')
  expect((await run('md', '-o', file)).code).toBe(2)
  expect(readFileSync(file, 'utf8')).toBe(source)
})

test('a reader downloads the task table, and a wrong format or grouping is refused', async () => {
  const app = new TestApp()
  const { chair, reader } = await app.committee()
  const path = `/plans/${await chair.plan(SCHOOL_YEAR)}/export`
  const response = await get(app, `/api${path}/xlsx?report=tasks&group=section`, reader.cookie)
  const sheets = await readExcelFile(Buffer.from(await response.bytes()))
  expect(sheets.map(({ data }) => data[0]?.[0])).toEqual(['青杨路小学工会2026年工作计划任务分解表（草案）'])
  expect(sheets[0]?.data[2]?.[0]).toMatch(/工作目标（\d项）/u)
  for (const query of ['csv?report=tasks', 'xlsx?group=owner', 'xlsx?report=tasks&group=week'])
    expect((await reader.send('GET', `${path}/${query}`)).status, query).toBe(400)
})

test('gongni export writes the task table, and explains a wrong combination', async () => {
  const file = join(new TestApp().folder, 'plan.txt')
  writeFileSync(file, '2027年工作计划\n一、月程安排\n三月份：\n春游（负责人：王芳）')
  const run = (flags: string) => gongni('export', file, '-o', '-', ...flags.split(' '))
  const [written, ...refused] = await Promise.all(
    [
      '--to html --report tasks --group owner',
      '--to csv --report tasks',
      '--to docx --report scores',
      '--to docx --group owner',
    ].map(run),
  )
  expect(written?.out).toContain('王芳（1项）')
  expect(refused).toMatchObject([
    { code: 2, err: expect.stringContaining('--report tasks --to docx|xlsx|html') },
    { code: 2, err: expect.stringContaining('--report tasks --to docx|xlsx|html') },
    { code: 2, err: expect.stringContaining('--report tasks --group month|owner|section') },
  ])
})

test('Word and Excel refuse a plan of too many rows, and name the limit', async () => {
  const chair = await new TestApp().chair()
  const plan = await chair.plan(`一、月程安排\n一月份：\n${'走访\n'.repeat(MAX_EXPORT_ROWS + 1)}`)
  for (const file of ['docx', 'xlsx?report=tasks'])
    expect(await chair.send('GET', `/plans/${plan}/export/${file}`)).toMatchObject({
      status: 413,
      body: { refusal: 'too-large', limit: { max: MAX_EXPORT_ROWS } },
    })
})
