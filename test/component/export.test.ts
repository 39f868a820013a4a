import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { writeHtml } from '#shared/documents/export/html.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import { COSTED_PLAN } from '../fixtures/costedPlan.ts'
import { docOfNodes, node } from '../fixtures/formattedPlan.ts'
import { violations } from '../harness/axe.ts'
import { zipEntry } from '../harness/exporting.ts'
import { mount, mountPath, PHONE } from './harness/mount.ts'
import { serverFile, storedText } from './harness/setup.ts'

test('an edit can be undone after a download, but not while the text is out of sight', async () => {
  const plan = await mount('工作计划\n现将全年工作安排如下')
  const { editor, materials, shell, page } = plan
  await editor.clickEnd('现将全年')
  await plan.type('，请审议')
  await materials.open()
  await editor.root.waitFor({ state: 'hidden' })
  await shell.tab('文件').press('ControlOrMeta+z')
  expect((await materials.downloadFormat('md')).toString()).toContain('请审议')
  await shell.tab('正文').click()
  await editor.clickEnd('请审议')
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => storedText(plan.id)).not.toContain('请审议')
})

test('a program that names no option gets the screen’s files', async () => {
  const { id, materials } = await mount(COSTED_PLAN)
  const served = (file: string): Promise<Buffer> => serverFile(`/plans/${id}/export/${file}`)
  const tasks = await materials.downloadTasks('Excel')
  expect(await readExcelFile(await served('xlsx?report=tasks'))).toEqual(await readExcelFile(tasks))
  const workbook = await materials.downloadFormat('xlsx')
  expect(await readExcelFile(await served('xlsx'))).toEqual(await readExcelFile(workbook))
  for (const format of ['csv', 'json'])
    expect(String(await served(format))).toBe(String(await materials.downloadFormat(format)))
})

test('a large sheet exports under the content security policy', async () => {
  const items = Array.from({ length: 90 }, (_, index) => `${index + 1}、走访职工`)
  const months = Array.from({ length: 12 }, (_, index) => [`${index + 1}月份：`, ...items])
  const { materials } = await mount(['工作计划', '一、月程安排', ...months.flat()].join('\n'))
  await materials.open()
  const bytes = await materials.downloadFormat('xlsx')
  // From this size on, fflate's asynchronous zip starts a worker.
  expect(zipEntry(bytes, 'xl/worksheets/sheet1.xml').length).toBeGreaterThan(160_000)
  expect((await readExcelFile(bytes))[0]?.data).toHaveLength(1 + 12 * 90)
})

test('[soak] in WeChat a delegate is asked for the year and downloads the calendar by link', async () => {
  const plan = await mount('20xx年工作计划\n一、月程安排\n三月份：\n春游', { ...PHONE, role: 'delegate' })
  const { materials } = plan
  await plan.stub('navigator', 'userAgent', 'Mozilla/5.0 Chrome/120.0 MicroMessenger/8.0')
  await materials.open()
  await materials.expand('其他格式')
  await materials.button('.ics').click()
  await materials.field('从哪一年开始').fill('2031')
  await materials.button('导出日历').click()
  await materials.text('不含其余正文').waitFor()
  expect(await violations(plan.page)).toEqual([])
  expect((await materials.downloadByLink()).toString()).toContain('DTSTART;VALUE=DATE:20310301')
})

test('exported HTML shows markup as text', async () => {
  const markup = '</title><img src=x onerror="alert(1)">&amp;'
  const href = 'https://example.org/"><img>'
  const doc = docOfNodes([
    node('heading', { level: 0 }, markup),
    node(
      'monthlyItem',
      { months: '3', monthHeading: markup, number: markup },
      { type: 'text', text: markup, marks: [{ type: 'link', attrs: { href } }] },
    ),
  ])
  const { page } = await mountPath('/')
  const parsed = await page.evaluate(
    (html) => {
      const file = new DOMParser().parseFromString(html, 'text/html')
      return {
        title: file.title,
        blocks: [...file.querySelectorAll('article > *')].map((block) => block.textContent),
        href: file.querySelector('a')?.getAttribute('href'),
      }
    },
    writeHtml(renderDocument(doc), { letterhead: markup, documentNumber: markup }).text,
  )
  expect(parsed).toEqual({ title: markup, blocks: [markup + markup, markup, markup, markup + markup], href })
})

test('[soak] the task table can be grouped by owner', async () => {
  const { materials, page } = await mount(
    '2027年工作计划\n一、月程安排\n三月份：\n春游（负责人：王芳；经费：300元）',
    PHONE,
  )
  await materials.open()
  await materials.expand('分组')
  await materials.text('按负责人').click()
  const [sheet] = await readExcelFile(await materials.download('任务分解表'))
  expect(sheet?.data[2]?.filter(Boolean)).toEqual(['王芳（1项）', 300])
  expect(await violations(page)).toEqual([])
})
