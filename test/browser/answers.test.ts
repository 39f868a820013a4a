/** She corrects a reading once, and her colleagues' edits do not bring the question back. */
import { expect, test } from 'vitest'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { readWord } from '../pages/adoption.ts'
import type { PlanPage } from '../pages/planPage.ts'

const { chair, member, visit, open, leave } = await fullStack()
const colleague = await chair.bring('member', '孙莉')

type Edit = [before: string, after: string]
type Journey = {
  locale: string
  text: string
  labels: Record<'task' | 'plain' | 'goal' | 'leftOut' | 'eligible', string>
  /** Words of the lines that are misread, and a cost of the section whose sums are not counted. */
  misread: Record<'reminder' | 'task' | 'goal' | 'balance', string>
  online: Edit[]
  offline: Edit[]
  titles: string[]
}

const JOURNEYS: Journey[] = [
  {
    locale: 'zh-CN',
    text: `桐湾小学工会2027年工作计划
一、月度安排
四月份：
1、教职工拔河比赛，陈晓峰负责，4500元
2、穿好运动鞋
二、其他工作
整理会员档案
食堂让大家满意
三、花销
去年留下8000元，还在账上。
饮用水：650元
保险费：210元
报刊：500元`,
    labels: {
      task: '工作',
      plain: '普通文字',
      goal: '目标',
      leftOut: '不计入',
      eligible: '应到',
    },
    misread: { reminder: '穿好运动鞋', task: '整理会员档案', goal: '食堂让大家满意', balance: '8000元' },
    online: [
      ['穿好运动鞋', '请自备手套'],
      ['210', '235'],
      ['让大家', '让师生'],
    ],
    offline: [
      ['整理会员', '清点会员'],
      ['650', '700'],
      ['报刊', '订阅报刊'],
    ],
    titles: ['食堂让师生满意', '教职工拔河比赛', '清点会员档案'],
  },
  {
    locale: 'zh-TW',
    text: `桐灣小學工會2027年工作計劃
一、月度安排
四月份：
1、教職工拔河比賽，陳曉峰負責，4500元
2、穿好運動鞋
二、其他工作
整理會員檔案
食堂讓大家滿意
三、花銷
去年留下8000元，還在帳上。
飲用水：650元
保險費：210元
報刊：500元`,
    labels: {
      task: '工作',
      plain: '普通文字',
      goal: '目標',
      leftOut: '不計入',
      eligible: '應到',
    },
    misread: { reminder: '穿好運動鞋', task: '整理會員檔案', goal: '食堂讓大家滿意', balance: '8000元' },
    online: [
      ['穿好運動鞋', '請自備手套'],
      ['210', '235'],
      ['讓大家', '讓師生'],
    ],
    offline: [
      ['整理會員', '清點會員'],
      ['650', '700'],
      ['報刊', '訂閱報刊'],
    ],
    titles: ['食堂讓師生滿意', '教職工拔河比賽', '清點會員檔案'],
  },
  {
    locale: 'en-GB',
    text: `Tarnside Rowing Club: Plan for 2027
Calendar
April
- Spring regatta, £4,500 (Margaret)
- Bring dry clothes
Other work
Somebody has to sort out the old trophies.
We want a boathouse that members are proud of.
Money
We have £8,000 in the bank.
Water: £650
Insurance: £210
Mooring: £500`,
    labels: {
      task: 'Task',
      plain: 'Plain text',
      goal: 'Goal',
      leftOut: 'Not counted',
      eligible: 'Eligible',
    },
    misread: {
      reminder: 'Bring dry',
      task: 'Somebody has to',
      goal: 'We want a boathouse',
      balance: '£8,000',
    },
    online: [
      ['Bring dry clothes', 'Wear warm gloves'],
      ['210', '235'],
      ['members are', 'we are all'],
    ],
    offline: [
      ['sort out', 'polish'],
      ['650', '700'],
      ['Mooring', 'River mooring'],
    ],
    titles: [
      'We want a boathouse that we are all proud of',
      'Spring regatta',
      'Somebody has to polish the old trophies',
    ],
  },
]

/** 4,500 for the task, and 700, 235 and 500 for the costs. */
const TOTAL = '5,935'

async function retype(device: PlanPage, edits: readonly Edit[]): Promise<void> {
  for (const [before, after] of edits) {
    await device.editor.selectAfter('', before)
    await device.type(after)
  }
}

test.each(JOURNEYS)(
  '[soak] in $locale, a misread plan is put right from the text, and stays right while colleagues reword it',
  async ({ locale, text, labels, misread, online, offline, titles }) => {
    const desk = await visit(chair, '/', { locale })
    await desk.importDialog.importInAnyLanguage(text)
    await desk.ready()
    const { answers, table, adoption } = desk
    await table.showText()
    await desk.restartOffline()
    await expect.poll(() => answers.undecided()).toHaveLength(1)
    // The line menu loads with the chips.
    await desk.chips.line(misread.balance).locator('.chip-asks').waitFor()
    await answers.setLine(misread.reminder, labels.plain)
    await answers.setLine(misread.task, labels.task)
    await answers.setLine(misread.goal, labels.goal)
    await answers.openSum(misread.balance)
    await answers.choose(labels.leftOut)
    await table.openTab()
    await desk.totals.combineFromTable('added')
    await expect.poll(() => table.total.textContent()).toContain('5,860')
    await desk.goOnline()
    await desk.status('saved').waitFor()

    const laptop = await open(colleague, desk.id, { locale })
    const phone = await open(member, desk.id, { ...PHONE, locale })
    await phone.restartOffline()
    await retype(laptop, online)
    await retype(phone, offline)
    await laptop.status('saved').waitFor()
    await phone.goOnline()
    for (const device of [desk, laptop, phone]) {
      await device.table.openTab()
      await expect.poll(() => device.table.total.textContent()).toContain(TOTAL)
      await expect.poll(() => device.table.rows.count()).toBe(titles.length + 3)
      expect(await device.answers.undecided()).toEqual([])
      expect(await device.table.root.locator('.task-money.tone-warn').count()).toBe(0)
    }
    await phone.status('saved').waitFor()
    for (const device of [laptop, phone]) await leave(device)

    await adoption.openForm()
    await adoption.form.setMethod(/已开会|已開會|Already held/u)
    await adoption.form.setCounts({ [labels.eligible]: 5 })
    if (locale.startsWith('en')) await adoption.form.setCounts({ Quorum: 3 })
    await adoption.form.setUnanimous()
    const { table: annex } = await readWord(await adoption.form.adopt())
    expect(annex.flat()).toEqual(expect.arrayContaining(titles))
    expect(annex.join()).not.toContain(online[0]?.[1])
    expect(annex.findLast((cells) => /^(合[计計]|Total)/u.test(cells.join('')))?.join()).toMatch(/5,?935/u)
  },
)
