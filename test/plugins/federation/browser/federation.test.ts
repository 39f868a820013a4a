import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { adopt, post } from '../../../harness/adoption.ts'
import { expectAccessible } from '../../../harness/axe.ts'
import { PHONE } from '../../../harness/device.ts'
import { zipEntry } from '../../../harness/exporting.ts'
import { addCommittee, fullStack } from '../../../harness/fullStack.ts'
import { newPlanId } from '../../../harness/relayProcess.ts'
import { illustratedScheme, PHOTO } from '../../../harness/scheme.ts'
import { templateContent } from '../../../harness/templates.ts'
import { DraftsNote } from '../../../pages/drafts.ts'

const { server, chair, visit } = await fullStack()

test('[soak] a federation invites two committees, then reads, scores, returns and exports what one submits', async () => {
  const head = await addCommittee({ name: '区总工会', chair: '孙主席', isFederation: true })
  await head.request('POST', '/templates', { name: '全区通用', content: templateContent('统一的格式。') })
  const district = await visit(head, '/', PHONE)
  const { federation } = district
  await federation.open()
  await federation.shows('还没有基层工会加入')
  await federation.shareTemplate('全区通用')
  const link = await federation.createInvitation()

  const newcomer = await visit(null, link)
  await newcomer.entry.foundCommittee('=1+1工会', '吴主席', '新建委员会并加入')
  await newcomer.home.committeeName('=1+1工会').waitFor()
  await newcomer.home.newPlan('全区通用（区总工会）')
  await newcomer.editor.block('统一的格式').waitFor()

  const school = await visit(chair, link, PHONE)
  await school.click('同意“青杨路小学工会委员会”加入')
  await school.shows('上级工会：区总工会')
  const plan = newPlanId()
  await chair.request('POST', '/plans', { id: plan, first: illustratedScheme() })
  await school.page.request.post(`${server.url}/api/plans/${plan}/files`, {
    data: Buffer.from(PHOTO.bytes),
    headers: { origin: server.url, cookie: chair.cookie },
  })
  await adopt(chair, plan)
  for (const title of ['为某某申请大病救助', '组织合唱比赛'])
    await post(chair, plan, { kind: 'row-added', title, section: null, span: null, unplanned: true })
  await school.goto(`/plan/${plan}`)
  await school.federation.submitPlan()
  await school.shows('已报送区总工会（2026年度）')
  await school.click('新增的工作')
  await school.page.getByRole('checkbox', { name: '组织合唱比赛' }).check()
  await school.click('保存')

  await district.goto('/federation?year=2026')
  await federation.shows('已报 1/2 家')
  await federation.setDeadline('职工之家方案', '2026-01-31')
  await federation.shows('逾期未报')
  expect(await federation.reminder()).toMatch(/职工之家方案.*1月31日.*（1 家）：=1\+1工会。/su)
  const drafts = new DraftsNote(district.page)
  await federation.click('催报')
  await federation.field('发到工作群的通知').fill('请各校本周报送')
  await district.page.reload()
  await expect.poll(() => drafts.lines()).toEqual([expect.stringContaining('请各校本周报送')])
  expect(await federation.reminder()).toBe('请各校本周报送')
  await expectAccessible(federation)
  await federation.hyperlink('职工之家建设方案').click()
  await expect
    .poll(() => federation.submittedImage.evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBe(240)
  const word = zipEntry(await federation.download('下载 Word'), 'word/document.xml')
  expect(word).toMatch(/通过）.*组织职工体检.*<w:drawing/su)
  await federation.tabButton('执行情况').click()
  await federation.shows('组织合唱比赛')
  await federation.shows('另有年中新增的工作 1 项')
  await federation.score('兴趣小组', '55.5')
  await federation.explainDeduction('少建一个小组')
  await district.page.reload()
  await federation.tabButton('评分').click()
  await expect.poll(() => federation.field('考评扣分原因').inputValue()).toBe('少建一个小组')
  await federation.click('保存评分')
  await federation.shows('已保存，基层工会可以看到')
  await expectAccessible(federation)

  await federation.click('退回修改')
  await federation.field('退回意见').fill('请补充经费来源')
  await district.page.reload()
  await expect.poll(() => drafts.lines()).toEqual(['退回给青杨路小学工会委员会 请补充经费来源'])
  await federation.click('退回修改')
  await federation.click('退回')
  await federation.shows('等待重新报送')
  await drafts.root.waitFor({ state: 'detached' })
  await school.goto('/')
  await school.hyperlink('请补充经费来源').click()
  await school.federation.resubmit()
  await school.shows('已报送区总工会（2026年度）')

  await federation.open()
  await federation.filter('未报职工之家方案')
  await expect.poll(() => federation.committees.allInnerTexts()).toEqual(['=1+1工会'])
  const workbook = await federation.download('导出 Excel')
  expect(zipEntry(workbook, 'xl/worksheets/sheet1.xml')).toMatch(/fitToPage="1".*fitToHeight="0"/su)
  const [table, documents] = (await readExcelFile(workbook)).map(({ data }) => data)
  expect(table?.slice(-3).map((row) => [row[1], row[2], row[4]])).toEqual([
    ['=1+1工会', '未报', '未报'],
    ['青杨路小学工会委员会', '未报', expect.stringMatching(/^20..-/u)],
    ['合计', '已报 0/2 家', '已报 1/2 家'],
  ])
  expect(documents?.at(-1)).toEqual(
    expect.arrayContaining(['2026年职工之家建设方案', 2000, '55.5（仅 1/2 项，非总分）']),
  )
})
