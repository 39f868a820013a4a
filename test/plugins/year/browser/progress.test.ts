import { expect, test } from 'vitest'
import { loadProgress } from '../../../../server/plugins/year/progress/loadProgress.ts'
import { adopt } from '../../../harness/adoption.ts'
import { expectAccessible } from '../../../harness/axe.ts'
import { PHONE } from '../../../harness/device.ts'
import { fullStack } from '../../../harness/fullStack.ts'
import { withStore } from '../../../harness/testServer.ts'
import { countClicks, isReachable } from '../../../pages/controls.ts'

const { server, chair, member, visit } = await fullStack()

const SUBJECTS = ['书法', '摄影', '合唱', '象棋', '烹饪', '跳绳', '插花', '朗诵', '剪纸', '太极拳']
const MONTHS = SUBJECTS.map(
  (subject, index) => `${index + 2}月：\n1、举办${subject}讲座\n2、组织${subject}比赛\n3、开展${subject}交流`,
)
/** A past year, so that everything is due whenever the test runs. */
const PLAN = ['2024年工会工作计划', '一、工作目标', '1、新建兴趣小组6个。', '二、月程安排', ...MONTHS].join(
  '\n',
)

test('[soak] a phone that has only seen the home page catches up on 30 items offline and has its summary in at most 15 taps', async () => {
  const plan = await chair.createPlan(PLAN)
  await adopt(chair, plan)
  const phone = await visit(member, '/', { ...PHONE, height: 700 })
  const { progress, page } = phone
  await progress.row('太极拳讲座').waitFor()
  await phone.goOffline()
  await phone.reopen()
  const box = progress.checkbox('太极拳讲座')
  await box.waitFor()
  await expect.poll(() => isReachable(box)).toBe(true)
  const taps = await countClicks(page)
  await box.tap()
  await phone.hyperlink('已完成1项，还有30项未填报').tap()

  await progress.button(/填写结果.*兴趣小组/u).tap()
  await progress.field('累计相加').tap()
  await page.keyboard.insertText('7')
  await page.keyboard.press('Enter')
  await progress.selectAll.tap()
  await progress.write('合唱比赛', '全校八个分会同台')
  await progress.field('参加人数').tap()
  await page.keyboard.insertText('120')
  await progress.field('获得的荣誉').tap()
  await page.keyboard.insertText('区合唱一等奖')
  // With the whole list in view: axe counts a row that is half under a sticky bar as too small to tap.
  await page.setViewportSize({ width: PHONE.width, height: 5_000 })
  await expectAccessible(progress)
  await page.setViewportSize({ width: PHONE.width, height: 700 })
  await expect.poll(() => progress.overflow()).toBe(0)
  await progress.button('记为按计划完成').tap()
  await progress.card('31 / 31 项').waitFor()
  await phone.shows('5 项待同步')

  // A sentence that was not saved still reaches the summary.
  await progress.write('书法讲座', '写了春联两百副')
  await progress.button('写年终总结').tap()
  await phone.dialog.primaryButton.tap()
  await phone.shows('区合唱一等奖')
  await phone.shows('写了春联两百副')
  await expect.poll(() => phone.editor.content()).toMatch(/工作总结.*120/su)
  expect(await taps()).toBeLessThanOrEqual(15)

  await phone.goto('/')
  await phone.shows('项待同步')
  await phone.goOnline()
  const stored = () => withStore(server, (store) => loadProgress(store, plan))
  await expect.poll(async () => (await stored())?.counts.done).toBe(31)
  expect((await stored())?.rows.find(({ title }) => title.includes('合唱比赛'))).toMatchObject({
    participants: 120,
    statusReport: { date: '2024-04-30' },
  })
})
