import { expect, test } from 'vitest'
import { Baseline } from '#shared/record/progress/baseline.ts'
import { COSTED_PLAN } from '../../../fixtures/costedPlan.ts'
import { adopt, post } from '../../../harness/adoption.ts'
import { expectAccessible } from '../../../harness/axe.ts'
import { imageFile } from '../../../harness/images.ts'
import { reported, workKeys, YEAR_PLAN } from '../../../harness/progress.ts'
import { choose, hasFocus } from '../../../pages/controls.ts'
import { backend, type MountedPlan, mountPath } from '../../../component/harness/mount.ts'

/** A past year, so that everything is due whenever the test runs. */
async function openYear(): Promise<MountedPlan> {
  const plan = await backend().createPlan(YEAR_PLAN.replace('2026', '2024'))
  await adopt(await backend().user('chair'), plan)
  return mountPath(`/plan/${plan}/progress`)
}

test('rows are ticked together with what was typed, in their planned months, and it can be undone', async () => {
  const { progress } = await openYear()
  await progress.write('健步走', '环湖一周')
  const walk = progress.line('健步走')
  await walk.field('参加人数').fill('80')
  await walk.field('获得的荣誉').fill('区优秀组织奖')
  await expectAccessible(progress, { inBothSchemes: true })
  await progress.checkbox('全选：各月工作').check()
  await progress.click('记为按计划完成')
  await progress.card('3 / 7 项').waitFor()
  await walk.shows('举办女职工健步走，环湖一周，80人参加，获区优秀组织奖。')
  await progress.click('撤销')
  await progress.card('0 / 7 项').waitFor()

  await progress.selectAll.check()
  await progress.click('记为按计划完成')
  await progress.write('体检', '新增肺部检查')
  await progress.page.keyboard.press('Enter')
  await progress.row('新增肺部检查').click()
  await expect
    .poll(() => progress.form.item('已完成').root.allInnerTexts())
    .toEqual([expect.stringMatching(/^5月 · 已完成\s+组织职工体检，新增肺部检查。/u)])
})

test('a row with a budget asks what was spent, and a later change replaces that figure', async () => {
  const { progress } = await openYear()
  const [walk, check] = [progress.line('健步走'), progress.line('体检')]
  await progress.write('体检', '新增肺部检查')
  expect(await check.field('支出').count()).toBe(0)
  await progress.page.keyboard.press('Enter')

  await progress.card('经费').click()
  await progress.click('记一笔支出')
  await progress.form.field('支出').fill('200')
  await choose(progress.form.field('属于哪项工作'), /健步走/u)
  await progress.form.submit()
  await progress.card('1 / 7 项').click()
  await progress.click('全部')
  await progress.write('健步走', '环湖一周')
  await walk.shows('已记支出200元')
  await walk.field('支出').fill('1500')
  await expectAccessible(progress)
  await progress.page.keyboard.press('Enter')
  await progress.card('1,700').waitFor()

  await progress.write('健步走', '环湖一周')
  expect(await walk.field('支出').inputValue()).toBe('1500')
  await walk.shows('已记支出200元')
  await walk.field('支出').fill('1600')
  await progress.page.keyboard.press('Enter')
  await walk.shows(/已支出1,?800元/u)
  await progress.card('1,800').waitFor()
})

test('[G2] a task that two people reported as done is asked about, and added twice only as more work', async () => {
  const plan = await backend().createPlan(YEAR_PLAN.replace('2026', '2024'))
  const chair = await backend().user('chair')
  await adopt(chair, plan)
  const work = workKeys((await chair.send('GET', `/plans/${plan}/baseline`)).as(Baseline), '健步走')[0]
  const content = { work, date: '2024-03-08', status: 'done', spent: 1500, participants: 80 } as const
  await post(chair, plan, reported(content))
  await post(await backend().user('member'), plan, reported({ ...content, participants: 82 }))
  const { progress } = await mountPath(`/plan/${plan}/progress`)
  await progress.shows('是同一件事吗？')
  await progress.card('1,500').waitFor()
  await expectAccessible(progress)
  await progress.click('是另外做的，计入')
  await progress.card('3,000').waitFor()

  await progress.click('全部')
  await progress.row('162人参加').click()
  await progress.form.click('是同一件事')
  await progress.form.shows('不重复计入')
})

test('a year that tracks its table has one count, and lists no prose', async () => {
  const text = YEAR_PLAN.replace('2026', '2024').replace(
    '每季度',
    '1、加强理论学习。\n2、做好困难职工帮扶工作。\n3、每季度',
  )
  const plan = await backend().createPlan(text)
  await adopt(await backend().user('chair'), plan)
  const { home, progress } = await mountPath('/')
  await home.hyperlink('已完成0项，还有7项未填报').click()
  await progress.card('0 / 7 项').waitFor()
  await progress.button('未填报 7').waitFor()
  expect(await progress.row('理论学习').isVisible()).toBe(false)
  await expectAccessible(progress)
})

test('[R14] a year with an undecided sum has no remainder until the chair sets its budget', async () => {
  const plan = await backend().createPlan(
    `${COSTED_PLAN.replace('；经费：3000元', '')}\n另有上级补助5000元。`,
  )
  await adopt(await backend().user('chair'), plan)
  const { progress } = await mountPath(`/plan/${plan}/progress`)
  await progress.card('经费').click()
  const balance = progress.root.locator('.ledger-balance')
  await expect
    .poll(() => balance.innerText())
    .toMatch(/另有1项未计入，已支出0元\s+计划通过时还有金额没有确定.*可由主席设置总预算/u)
  expect(await progress.card('经费').innerText()).not.toContain('/')

  await progress.click('设置总预算')
  await progress.form.submit()
  await expect.poll(() => balance.innerText()).toMatch(/剩余15,?000元\s+预算由主席设置/u)
  await progress.card('/ 15,000').waitFor()
})

test('the sentence follows the fields until it is edited, is saved on leaving, and comes back with its report', async () => {
  const { progress, year } = await openYear()
  const { form } = progress
  await progress.write('健步走', '8号走的')
  const walk = progress.line('健步走')
  const sentence = walk.field('总结里这样写')
  await expect.poll(() => sentence.inputValue()).toBe('举办女职工健步走，8号走的。')
  await sentence.fill('3月8日，60名女职工环湖健步。')
  await walk.field('参加人数').fill('60')
  await expect.poll(() => sentence.inputValue()).toBe('3月8日，60名女职工环湖健步。')
  await year.open()
  await progress.open()
  await progress.click('全部')
  await progress.row('60名女职工环湖健步').click()

  await expect.poll(() => form.sentence.inputValue()).toBe('3月8日，60名女职工环湖健步。')
  await form.field('参加人数').fill('61')
  await form.click('重新生成')
  await expectAccessible(form)
  await form.submit()
  await progress.row(/^(?!.*121).*8号走的，61人参加。/u).click()
  await expect.poll(() => form.button('撤回').count()).toBe(1)
  await form.click('另记一条')
  await form.shows('已记61人参加')
})

test('a goal’s first report asks how it counts, and has no sentence unless one is written', async () => {
  const { progress } = await openYear()
  await progress.button(/填写结果.*兴趣小组/u).click()
  await expect.poll(() => progress.field('总结里这样写').inputValue()).toBe('')
  await expect.poll(() => progress.button('保存').isDisabled()).toBe(true)
  await progress.field('有多少单位做到').check()
  await progress.page.keyboard.insertText('10')
  await progress.field('其中做到的').fill('8')
  await progress.click('保存')
  await progress.row(/10个中有8个做到.*尚未达标/u).waitFor()
  await progress.button(/填写结果.*兴趣小组/u).click()
  await progress.field('其中做到的').waitFor()
  await expect.poll(() => progress.field('有多少单位做到').count()).toBe(0)
})

test('[soak] a member renames, re-times, merges, hides and adds rows, and says how a goal counts', async () => {
  const { progress, year } = await openYear()
  const { form } = progress
  await progress.pickFromRowMenu('体检', '改名')
  await form.field('名称').fill('年度体检')
  await form.submit()
  await expect.poll(() => hasFocus(progress.line('年度体检').button('更多'))).toBe(true)
  await progress.pickFromRowMenu('年度体检', '调整时间')
  await choose(form.field('开始月份'), '2024年6月')
  await form.submit()
  await progress.line('年度体检').shows('原定5月，改为6月')

  await progress.pickFromRowMenu('健步走', '合并')
  await form.field(/运动会/u).check()
  await form.submit()
  await progress.pickFromRowMenu('运动会', '拆出')
  await progress.pickFromRowMenu('委员会议', '隐藏')
  await progress.card('0 / 6 项').waitFor()
  await progress.click('已隐藏 1')
  await progress.button('恢复').click()
  await progress.card('0 / 7 项').waitFor()

  await progress.click('添加工作')
  await form.field('工作内容').fill('防汛慰问')
  await form.submit()
  await progress.row(/防汛慰问.*计划外.*已完成/u).waitFor()

  await progress.pickFromRowMenu('满意率', '怎样算完成')
  await form.field('有多少单位做到').check()
  await form.submit()
  await progress.button(/填写结果.*满意率/u).click()
  await progress.field('共有多少单位').fill('10')
  await progress.field('其中做到的').fill('9')
  await progress.click('保存')
  await progress.row('10个中有9个做到').waitFor()
  await progress.card('目标').click()
  await progress.click('添加目标')
  await form.field('名称').fill('走访职工')
  await form.field('目标值').fill('30')
  await form.field('单位（').fill('户')
  await expectAccessible(form)
  await form.submit()
  await progress.reportAmount('走访职工30户', 32)
  await progress.card('2 / 4 达标').waitFor()
  await progress.pendingNote.waitFor({ state: 'detached' })
  await progress.row('实际32户').waitFor()
  await year.open()
  await year.month(/6月.*年度体检.*原定5月/u).waitFor()
})

test('spending adds up in the ledger; a bad attachment keeps the text; a delegate only reads', async () => {
  const { progress, page } = await openYear()
  const { form } = progress
  await progress.pickFromRowMenu('健步走', '详细填报')
  await form.note.fill('雨中完成')
  await form.field('支出').fill('1800')
  await form.attach({ '假的.jpg': Buffer.from('not an image'), '合影.png': imageFile('png') })
  await expect.poll(() => form.alert().innerText()).toMatch(/假的\.jpg.*只支持图片/u)
  await form.shareFiles.check()
  await expectAccessible(form)
  await form.submit()
  await progress.row('雨中完成').click()
  await form.text('附件（1）').click()
  await expect
    .poll(() => form.hyperlink('合影.png').getAttribute('href'))
    .toMatch(/^\/api\/.*\/files\/\w+\?name=/u)
  await form.close()

  await progress.card('经费').click()
  await progress.text('所列经费合计：5000元').waitFor()
  await progress.click('记一笔支出')
  await form.field('支出').fill('250.5')
  await form.field('用途').fill('订报刊')
  await form.submit()
  await expect
    .poll(async () => (await progress.ledger.allInnerTexts()).slice(1))
    .toEqual([
      expect.stringMatching(/3月.*健步走\s+1,800\s+1,800/su),
      expect.stringMatching(/订报刊\s+250.5\s+2,050.5/u),
      expect.stringMatching(/合计\s+2,050.5/u),
    ])
  await expectAccessible(progress)
  await progress.pendingNote.waitFor({ state: 'detached' })

  const reader = (await mountPath(new URL(page.url()).pathname, { role: 'delegate' })).progress
  await reader.row('雨中完成').waitFor()
  await expect.poll(() => reader.checkbox(/./u).count()).toBe(0)
  await expect.poll(() => reader.button(/添加工作|写一句|更多：/u).count()).toBe(0)
  await reader.row('雨中完成').click()
  await reader.text('附件（1）').click()
  await reader.attachment('合影.png').waitFor()
  await expect.poll(() => reader.form.button(/更正|提交/u).count()).toBe(0)
})

const ENGLISH_PLAN = `Work plan 2024
Goals
1. Recruit 25 volunteers (Due: end of June).
Schedule
September:
1. Family picnic (Budget: £3,000)
2. Safety training (Date: end of September)`

test('money, months and times are shown whole and as they were written, and Home has the same count', async () => {
  const chair = await backend().user('chair')
  const plan = await backend().createPlan(ENGLISH_PLAN)
  await adopt(chair, plan)
  const { goals } = (await chair.send('GET', `/plans/${plan}/baseline`)).as(Baseline)
  await post(chair, plan, reported({ date: '2024-06-01', goal: goals[0]?.key, value: 25 }))
  const mounted = await mountPath(`/plan/${plan}/progress`, { language: 'en' })
  const { progress, page } = mounted
  await progress.card('£0 / £3,000').waitFor()
  await progress.card('1 / 3').waitFor()
  await page.getByText('end of September', { exact: true }).waitFor()
  const lines = await page.getByText('September', { exact: true }).evaluate((element) => {
    const range = new Range()
    range.selectNodeContents(element)
    return range.getClientRects().length
  })
  expect(lines).toBe(1)
  await mounted.remount(`/plan/${plan}/year`)
  await page.getByRole('columnheader', { name: 'End of month' }).waitFor()
  await mounted.remount('/')
  await page.getByText('1 done, 2 without a report').waitFor()
})
