/** What the cards say after two members have changed one row of 任务表 apart. */
import { expect, test } from 'vitest'
import { docOfFile } from '../fixtures/formattedPlan.ts'
import type { ConflictDialog } from '../pages/conflicts.ts'
import type { TaskTable } from '../pages/taskTable.ts'
import { mount, type MountedPlan, PHONE } from './harness/mount.ts'

/** It has rows in a sentence, a list, a month's cell and a table, and costs. */
const PLAN = `2027年工会工作计划
一、主要措施
4月组织春季健步走，7月开展高温慰问。
二、月度安排
二月份：
1、春节送温暖
2、写春联
三、其他安排
| 月份 | 工作内容 |
|---|---|
| 三月 | 1.举办插花讲座<br>2.走访退休教师<br>3.组织跳绳比赛 |
| 五月 | 1.举办青年论坛；2.组织健康体检；3.开展义务植树 |

四、专项工作
| 序号 | 工作内容 | 时间 | 负责人 | 经费 |
|---|---|---|---|---|
| 1 | 举办厨艺比赛 | 5月 | 刘强 | 800元 |
| 2 | 组织观影活动 | 6月 | 刘强 | 600元 |

五、经费
上级补助5000元。
1、办公费500元
2、报刊费800元
合计1300元`

type Edits = (table: TaskTable) => Promise<void>

/** A row that shares its block asks what becomes of its words. */
async function removeWords(table: TaskTable, title: string): Promise<void> {
  await table.row(title).choose('删除')
  await table.deleteQuestion.button('从正文删去').click()
}

async function mountPlan(plan = PLAN): Promise<{ chair: MountedPlan; member: MountedPlan }> {
  const chair = await mount(docOfFile(plan))
  const member = await chair.openAs('member', PHONE)
  for (const { table } of [chair, member]) await table.openTab()
  return { chair, member }
}

/** The chair's edits reach the server first. The member then returns, and opens her cards. */
async function editApart(
  theirs: Edits,
  ours: Edits,
  plan = PLAN,
): Promise<{ chair: MountedPlan; cards: ConflictDialog }> {
  const { chair, member } = await mountPlan(plan)
  await member.tab.setOffline(true)
  await ours(member.table)
  await theirs(chair.table)
  await chair.status('saved').waitFor()
  await member.tab.setOffline(false)
  await member.conflicts.summary('需要确认').click()
  return { chair, cards: member.conflicts }
}

test('two values of one field are one card, which names the row, the field and both values', async () => {
  const { chair, cards } = await editApart(
    async (table) => {
      await table.row('走访退休教师').set('budget', '900')
      await table.row('健康体检').set('owners', '王芳')
      await table.row('办公费').set('budget', '600')
    },
    async (table) => {
      await table.row('走访退休教师').set('budget', '1200')
      await table.row('走访退休教师').set('owners', '赵敏')
      await table.row('健康体检').set('owners', '孙莉')
      await table.row('办公费').set('budget', '700')
    },
  )
  for (const [heading, values] of [
    ['走访退休教师，经费', ['900元', '1200元']],
    ['组织健康体检，负责人', ['（负责人：王芳）', '（负责人：孙莉）']],
    ['办公费，经费', ['600元', '700元']],
  ] as const)
    await expect.poll(() => cards.card(heading).inserted.allInnerTexts()).toEqual(values)
  expect(await cards.cards.count()).toBe(3)

  await cards.card('走访退休教师').click('采用')
  await cards.card('健康体检').click('都保留')
  await cards.card('办公费').click('采用')
  await expect.poll(() => chair.editor.lines()).toContain('合计1500元')
  // The table is drawn after the text.
  await expect
    .poll(() => chair.table.cells())
    .toEqual(
      expect.arrayContaining([
        ['走访退休教师', '三月', '赵敏', '1,200元'],
        ['组织健康体检', '五月', '王芳、孙莉', ''],
      ]),
    )
})

test('a card about what a line is says so, and what each member made of it', async () => {
  const { cards } = await editApart(
    (table) => table.row('写春联').setKind('目标'),
    (table) => table.row('写春联').setKind('普通文字'),
  )
  const card = cards.card('写春联')
  await expect.poll(() => card.headings.allInnerTexts()).toEqual(['写春联，类别'])
  expect(await card.root.innerText()).toMatch(/类别：目标.*不在任务表中/su)
})

test('[soak] a card shows the present figure once another choice has changed it, and Keep keeps that', async () => {
  const chair = await mount(docOfFile(PLAN))
  const others = [await chair.openAs('member'), await chair.openAs('member', PHONE)]
  for (const { table } of [chair, ...others]) await table.openTab()
  for (const [index, { tab, table }] of others.entries()) {
    await tab.setOffline(true)
    await table.row('写春联').set('budget', `${index + 2}000`)
  }
  await chair.table.row('写春联').set('budget', '1000')
  await chair.status('saved').waitFor()
  for (const { tab, conflicts } of others) {
    await tab.setOffline(false)
    await conflicts.summary('需要确认').click()
  }
  const cards = others.at(-1)?.conflicts ?? expect.unreachable()
  await cards.card('2000元').click('采用')
  const card = cards.card('3000元')
  await expect.poll(() => card.labels.allInnerTexts()).toEqual(['当前正文', '您的修改'])
  expect(await card.inserted.allInnerTexts()).toEqual(['2000元', '3000元'])
  await card.click('保留')
  await expect
    .poll(() => chair.editor.lines())
    .toContainEqual(expect.stringContaining('写春联（经费：2000元）'))
})

test('a deletion against an edit names the deleted row and not its neighbour, the field and who deleted', async () => {
  const { chair, cards } = await editApart(
    async (table) => {
      await removeWords(table, '高温慰问')
      for (const title of ['写春联', '观影活动']) await table.row(title).choose('删除')
      await table.row('跳绳比赛').set('budget', '300')
    },
    async (table) => {
      await table.row('高温慰问').set('budget', '900')
      await table.row('写春联').set('owners', '赵敏')
      await table.row('观影活动').set('budget', '650')
      await removeWords(table, '跳绳比赛')
    },
  )
  const deletedByChair = ['原文', '王敏删除（已在正文中）', '您的修改']
  for (const [value, headings, labels] of [
    ['900元', ['开展高温慰问，经费'], deletedByChair],
    ['赵敏', ['写春联，负责人'], deletedByChair],
    ['650元', ['组织观影活动，经费'], deletedByChair],
    [
      '300元',
      ['“三月”一行，“工作内容”一列', '组织跳绳比赛，经费'],
      ['原文', '王敏的修改（已在正文中）', '您删除'],
    ],
  ] as const) {
    await expect.poll(() => cards.card(value).headings.allInnerTexts()).toEqual(headings)
    await expect.poll(() => cards.card(value).labels.allInnerTexts()).toEqual(labels)
  }
  await cards.card('900元').click('恢复这处')
  await expect
    .poll(() => chair.editor.lines())
    .toContain('4月组织春季健步走，7月开展高温慰问（经费：900元）。')
})

test('[soak] a deleted row’s card strikes out only its own clause, whoever deleted it', async () => {
  const { cards } = await editApart(
    async (table) => {
      await table.row('书屋').set('owners', '赵敏')
      await removeWords(table, '骨干')
    },
    async (table) => {
      await removeWords(table, '书屋')
      await table.row('骨干').set('owners', '孙莉')
    },
    `2027年工会工作计划
一、主要措施
1、依托各年级组广泛发动教师捐书，做好整理编目，建成职工书屋3间，方便大家借阅。
2、依托各教研组坚持以老带新，做好听课评课，培养青年骨干8名，充实教学力量。`,
  )
  for (const [owner, clause] of [
    ['赵敏', '建成职工书屋3间'],
    ['孙莉', '培养青年骨干8名'],
  ] as const)
    await expect
      .poll(async () => (await cards.card(owner).deleted.allInnerTexts()).join('').replaceAll('，', ''))
      .toBe(clause)
})

test('[soak] a sum that one member dismissed and the other counted is one card, which names the sum', async () => {
  const { chair, cards } = await editApart(
    (table) => table.decideInText('上级补助', '不计入'),
    (table) => table.decideInText('上级补助', '支出 5,000元'),
  )
  const card = cards.card('上级补助 5000元')
  await expect.poll(() => card.inserted.allInnerTexts()).toEqual(['不计入', '计入经费'])
  await expect.poll(() => card.labels.allInnerTexts()).toEqual(['王敏的修改（已在正文中）', '您的修改'])
  expect(await cards.cards.count()).toBe(1)
  await card.click('采用')
  await expect.poll(() => chair.table.row('上级补助').cell('budget').textContent()).toBe('5,000元')
})

test('a suggestion whose row was deleted names that row, says that it is gone, and changes nothing', async () => {
  const { chair, member } = await mountPlan()
  await member.suggesting.start()
  await member.table.row('高温慰问').set('budget', '900')
  await member.suggesting.submit(1)
  await removeWords(chair.table, '高温慰问')
  await chair.comments.open()
  const thread = chair.comments.thread('开展高温慰问，经费')
  await thread.root.click()
  await thread.decide('采纳')
  await expect.poll(() => thread.alert().innerText()).toBe('原文已删除，正文没有改动。')
  expect(await chair.editor.lines()).toContain('4月组织春季健步走。')
})
