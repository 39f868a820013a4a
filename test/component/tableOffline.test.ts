/** The spreadsheet commands of 任务表 offline beside a colleague, and after an earlier version is restored. */
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { planOf, tableOf } from '../harness/operations.ts'
import { mount, type MountedPlan } from './harness/mount.ts'
import { asChair } from './harness/setup.ts'

const LAYOUTS = {
  lines: [
    '三月份：\n1、走访职工\n2、组织春游\n3、整理档案（经费：100元）\n五月份：\n1、职工体检（经费：900元）\n2、读书活动',
    '1、奖品：3000元\n2、场地：1500元\n3、饮用水：200元\n合计：4700元',
  ],
  tables: [
    tableOf(
      '序号|月份|工作内容|负责人|经费（元）',
      '1|3月|走访职工||',
      '2|3月|组织春游||',
      '3|3月|整理档案||100',
      '4|5月|职工体检||900',
      '5|5月|读书活动||',
    ),
    tableOf('序号|项目|金额（元）', '1|奖品|3000', '2|场地|1500', '3|饮用水|200', '|合计|4700'),
  ],
}
type Layout = keyof typeof LAYOUTS
const layouts = Object.keys(LAYOUTS) as Layout[]

/** The chair and a colleague, each on the table. */
async function mountBoth(layout: Layout): Promise<[MountedPlan, MountedPlan]> {
  const [schedule, costs] = LAYOUTS[layout]
  const { front, blocks } = planOf(
    `## 一、月程安排\n${schedule}\n## 二、经费预算\n全年总预算20000元。\n另有上级补助5000元。\n${costs}`,
  )
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks)
  const plan = await mount(doc)
  const both: [MountedPlan, MountedPlan] = [plan, await plan.openAs('member')]
  for (const { table } of both) await table.openTab()
  return both
}

/** Each row's title, owners and budget. */
const rowsOf = ({ table }: MountedPlan): Promise<string[]> =>
  table.rows.evaluateAll((rows) =>
    rows.map((row) =>
      ['.task-title', '[data-cell=owners]', '[data-cell=budget]']
        .flatMap((selector) => row.querySelector(selector)?.textContent.trim() || [])
        .join(' '),
    ),
  )

async function expectTable(plans: readonly MountedPlan[], rows: string[], total: string): Promise<void> {
  for (const plan of plans) {
    await expect.poll(() => rowsOf(plan)).toEqual(rows)
    await expect.poll(() => plan.table.total.textContent()).toContain(total)
  }
}

/** Runs her commands offline and then the colleague's, and reconnects her. */
async function apart(
  plan: MountedPlan,
  colleague: MountedPlan,
  commands: () => Promise<void>,
): Promise<void> {
  await plan.tab.setOffline(true)
  await commands()
  await colleague.status('saved').waitFor()
  await plan.tab.setOffline(false)
}

test.each(layouts)(
  '[variant %$] offline, a paste, a deletion and a decision merge with edits of other rows (%s)',
  async (layout) => {
    const [plan, colleague] = await mountBoth(layout)
    const { table } = plan
    await apart(plan, colleague, async () => {
      await table.row('走访职工').select('owners')
      await table.paste({ text: '王芳\t300\n李红\t500' })
      for (const title of ['整理档案', '场地']) await table.row(title).checkbox.click()
      await plan.press('Delete')
      await table.decideInText('上级补助', '不计入')
      await colleague.table.row('职工体检').set('budget', '1200')
      await colleague.table.add('添加到5月', '举办棋赛')
      await colleague.table.row('饮用水').set('title', '矿泉水')
      await colleague.totals.combineFromTable('added')
    })
    await expectTable(
      [plan, colleague],
      [
        '走访职工 王芳 300元',
        '组织春游 李红 500元',
        '职工体检 1,200元',
        '读书活动',
        '举办棋赛',
        '奖品 3,000元',
        '矿泉水 200元',
      ],
      '已安排 5,200元 / 总预算20,000元 还剩14,800元',
    )
    expect(await table.button('同时修改').count()).toBe(0)
  },
)

test.each(layouts)(
  '[variant %$] offline, filling, clearing and reordering merge with edits of the same rows’ other cells (%s)',
  async (layout) => {
    const [plan, colleague] = await mountBoth(layout)
    const { table } = plan
    await apart(plan, colleague, async () => {
      await table.row('走访职工').set('owners', '王芳')
      await table.row('走访职工').select('owners')
      await table.row('整理档案').select('owners', 'Shift')
      await plan.press('ControlOrMeta+d')
      await table.row('职工体检').select('budget')
      await plan.press('Delete')
      for (const title of ['走访职工', '奖品']) {
        await table.row(title).select('title')
        await plan.press('Alt+ArrowDown')
      }
      await colleague.table.row('走访职工').set('budget', '400')
      await colleague.table.row('职工体检').set('owners', '陈静')
      await colleague.table.row('奖品').set('budget', '3500')
    })
    await expectTable(
      [plan, colleague],
      [
        '组织春游 王芳',
        '走访职工 王芳 400元',
        '整理档案 王芳 100元',
        '职工体检 陈静',
        '读书活动',
        '场地 1,500元',
        '奖品 3,500元',
        '饮用水 200元',
      ],
      '目标和工作500元，其他经费5,200元',
    )
    expect(await table.button('同时修改').count()).toBe(0)
  },
)

test('two changes of costs made apart both count, and the 合计 follows them', async () => {
  const [plan, colleague] = await mountBoth('tables')
  await apart(plan, colleague, async () => {
    await plan.table.row('场地').choose('删除')
    await colleague.table.row('饮用水').set('budget', '650')
  })
  await expect.poll(() => colleague.table.group('其他经费').sum.textContent()).toBe('3,650元')
  await expect.poll(() => plan.editor.content()).toContain('合计3650')
})

test.each(layouts)(
  '[soak][W15] a restored version has its own rows and decisions, and takes new commands (%s)',
  async (layout) => {
    const [plan, colleague] = await mountBoth(layout)
    const { table, history } = plan
    await table.decideInText('上级补助', '不计入')
    await plan.totals.combineFromTable('added')
    const first = [
      '走访职工',
      '组织春游',
      '整理档案 100元',
      '职工体检 900元',
      '读书活动',
      '奖品 3,000元',
      '场地 1,500元',
      '饮用水 200元',
    ]
    await expectTable([colleague], first, '还剩14,300元')
    await asChair('POST', `/plans/${plan.id}/versions`, { kind: 'named', name: '初稿' })

    await table.row('走访职工').select('owners')
    await table.paste({ text: '王芳\t300' })
    await table.row('场地').choose('删除')
    await table.row('职工体检').setKind('只是经费')
    await table.showText()
    await plan.totals.combine('included')
    await table.openTab()
    const later = [
      '走访职工 王芳 300元',
      '组织春游',
      '整理档案 100元',
      '读书活动',
      '职工体检 900元',
      '奖品 3,000元',
      '饮用水 200元',
    ]
    await expectTable([colleague], later, '还剩15,900元')

    await history.open()
    await history.version('初稿').click()
    await (await history.startRestore()).submit()
    await table.openTab()
    await expectTable([plan, colleague], first, '还剩14,300元')
    await table.row('读书活动').select('title')
    await plan.press('ControlOrMeta+z')
    await expectTable([colleague], later, '还剩15,900元')
    await plan.press('ControlOrMeta+Shift+z')
    await expectTable([plan, colleague], first, '还剩14,300元')

    await colleague.table.row('场地').select('budget')
    await colleague.table.paste({ text: '1000\n250' })
    await table.row('职工体检').choose('删除')
    await table.row('组织春游').choose('上移')
    await expectTable(
      [plan, colleague],
      ['组织春游', '走访职工', '整理档案 100元', '读书活动', '奖品 3,000元', '场地 1,000元', '饮用水 250元'],
      '还剩15,650元',
    )
  },
)
