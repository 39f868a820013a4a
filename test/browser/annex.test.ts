import { expect, test } from 'vitest'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { readWord } from '../pages/adoption.ts'

const { chair, member, visit, open, leave } = await fullStack()

type Journey = {
  locale: string
  text: string
  /** Words of each row's title, with the owner and the budget that it is given. The member fills in the last two. */
  rows: [title: string, owner: string, budget?: number][]
  /** The values that have words of their own in the text. */
  replaced: [before: string, after: string][]
  eligible: string
}

const JOURNEYS: Journey[] = [
  {
    locale: 'zh-CN',
    text: `柳溪中学工会2027年工作计划
一、工作目标
1、发展新会员25人，把青年教师吸收进来。
二、主要措施
5月举办教职工运动会，经费3000元。各年级组都要派人参加。
三、月度安排
三月份：
1、慰问女职工（含退休人员）。
2、召开教职工大会。
十月份：
1、组织健康体检。
2、举办读书分享会。`,
    rows: [
      ['新会员', '何静'],
      ['年级组', '何静'],
      ['运动会', '罗平', 2600],
      ['女职工', '何静', 1200],
      ['教职工大会', '罗平'],
      ['体检', '高敏', 9000],
      ['读书', '高敏'],
    ],
    replaced: [['经费3000元', '经费2600元']],
    eligible: '应到',
  },
  {
    locale: 'zh-TW',
    text: `柳溪中學工會2027年工作計劃
一、工作目標
1、發展新會員25人，把青年教師吸收進來。
二、主要措施
5月舉辦教職工運動會，經費3000元。各年級組都要派人參加。
三、月度安排
三月份：
1、慰問女職工（含退休人員）。
2、召開教職工大會。
十月份：
1、組織健康檢查。
2、舉辦讀書分享會。`,
    rows: [
      ['新會員', '何靜'],
      ['年級組', '何靜'],
      ['運動會', '羅平', 2600],
      ['女職工', '何靜', 1200],
      ['教職工大會', '羅平'],
      ['健康檢查', '高敏', 9000],
      ['讀書', '高敏'],
    ],
    replaced: [['經費3000元', '經費2600元']],
    eligible: '應到',
  },
  {
    locale: 'en-GB',
    text: `Millbrook branch work plan 2027
Goals
1. Recruit 25 new members, above all among younger staff.
Activities
In May we will hold a sports day, with a budget of £300. Every department should send a team.
Schedule
March:
1. Spring lunch (retired members welcome).
2. General meeting.
October:
1. Health checks.
2. Book club evening.`,
    rows: [
      ['members', 'Nina Shah'],
      ['sports day', 'Owen Price', 260],
      ['lunch', 'Nina Shah', 120],
      ['General meeting', 'Owen Price'],
      ['Health checks', 'Ruth Cole', 900],
      ['Book club', 'Ruth Cole'],
    ],
    replaced: [['£300', '£260']],
    eligible: 'Eligible',
  },
]

/** Word draws the numbers of its lists itself. */
const withoutNumber = (line: string): string => line.replace(/^(?:\d[.、]|[一二三]、)\s*/u, '')

/** The first cell after the row's number that holds only a sum. */
const sumIn = (cells: string[] = []): number | undefined =>
  cells
    .slice(1)
    .flatMap((cell) => (/^£?[\d,]{3,}$/u.test(cell) ? Number(cell.replaceAll(/\D/gu, '')) : []))[0]

test.each(JOURNEYS)(
  '[soak] in $locale, a plan that was shared out in the table is adopted in its own words, with the table as its annex',
  async ({ locale, text, rows, replaced, eligible }) => {
    const desk = await visit(chair, '/', { locale })
    await desk.importDialog.importInAnyLanguage(text)
    await desk.ready()
    const phone = await open(member, desk.id, { ...PHONE, locale })
    await phone.restartOffline()
    for (const [{ table }, own] of [
      [desk, rows.slice(0, -2)],
      [phone, rows.slice(-2)],
    ] as const) {
      await table.openTab()
      for (const [title, owner, budget] of own) {
        await table.row(title).set('owners', owner)
        if (budget !== undefined) await table.row(title).set('budget', String(budget))
      }
    }
    await phone.goOnline()
    const owners = rows.map(([, owner]) => owner)
    for (const { table } of [desk, phone])
      await expect
        .poll(() => Promise.all(rows.map(([title]) => table.row(title).cell('owners').textContent())))
        .toEqual(owners)
    expect(await desk.table.rows.count()).toBe(rows.length)
    const shown = await Promise.all(rows.map(([title]) => desk.table.row(title).cell('budget').innerText()))
    expect(shown.map((sum) => Number(sum.replaceAll(/\D/gu, '')) || undefined)).toEqual(
      rows.map((row) => row[2]),
    )

    const texts = await Promise.all(
      rows.map(([title]) =>
        desk.table.row(title).root.locator('.task-title, [data-cell=time]').allTextContents(),
      ),
    )

    for (const device of [desk, phone]) {
      await device.table.showText()
      await device.placement.root.waitFor()
      for (const owner of owners) expect(await device.editor.notes()).toContain(owner)
      await device.ready()
    }
    await leave(phone)

    const { adoption } = desk
    await adoption.openForm()
    await adoption.form.setMethod(/已开会|已開會|Already held/u)
    await adoption.form.setCounts({ [eligible]: 5 })
    if (locale.startsWith('en')) await adoption.form.setCounts({ Quorum: 3 })
    await adoption.form.setUnanimous()
    const file = await adoption.form.adopt()
    expect(verifyDocx(file, TextDecoder, await adoption.code())).toMatchObject({
      answer: 'same',
      codeChecked: true,
    })

    const { lines, table } = await readWord(file)
    const [title = '', ...body] = replaced
      .reduce((words, [old, now]) => words.replace(old, now), text)
      .split('\n')
    // The line below the title names the meeting.
    expect(lines[0]).toBe(title)
    expect(lines.slice(2, 2 + body.length).map(withoutNumber)).toEqual(body.map(withoutNumber))
    for (const line of lines.slice(2 + body.length)) expect(line).toMatch(/附件|任[务務]分解表|Annex|task/iu)

    const [, ...entries] = table.slice(0, -1)
    expect(entries).toHaveLength(rows.length)
    for (const [at, [words, owner, budget]] of rows.entries()) {
      const cells = entries.find((one) => one[1]?.includes(words))
      // The annex begins a title with a capital, and leaves its budget to that column.
      const onScreen = (texts[at] ?? []).map(
        (cell) =>
          cell.charAt(0).toUpperCase() +
          cell.slice(1).replace(/，(?:经费|經費)2600元$|, with a budget of £260$/u, ''),
      )
      expect(cells).toEqual(expect.arrayContaining([owner, ...onScreen]))
      expect(sumIn(cells), words).toBe(budget)
    }
    expect(sumIn(table.at(-1))).toBe(rows.reduce((sum, [, , budget = 0]) => sum + budget, 0))
  },
)
