/** A whole plan is typed on a blank page, with one Enter after each line, while a colleague types in it. */
import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { TYPED_PLANS } from '../fixtures/typedPlans.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, member, open } = await fullStack()

const DEVICES = {
  'zh-Hans': { screen: { locale: 'zh-CN' }, title: '2027年工会工作计划', remark: '多听意见，多办实事。' },
  'zh-Hant': {
    screen: { ...PHONE, locale: 'zh-TW' },
    title: '2027年工會工作計畫',
    remark: '多聽意見，凝聚人心。',
  },
  en: { screen: { locale: 'en-GB' }, title: 'Work plan 2027', remark: ' It speaks for them.' },
}

/** Word numbers its own lists, and mammoth drops those numbers and bullets. */
const wordsOf = (lines: string[]) =>
  lines
    .map((line) => line.slice(typedNumber(line)?.text.length))
    .join('')
    .replace(/[\s-]/gu, '')

test.each(TYPED_PLANS)(
  '[soak][T11] a plan that is typed in $language needs no correction, and its Word file has every line',
  async ({ language, lines, sections, goals, items, costs, total }) => {
    const { screen, title, remark } = DEVICES[language]
    const sentence = lines[2] ?? ''
    const id = await chair.createPlan(title)
    const [author, colleague] = [await open(chair, id, screen), await open(member, id)]
    await author.editor.clickEnd(title)
    await author.type('', ...lines.slice(0, 4), '')
    await colleague.editor.find('h2').nth(1).waitFor()
    await colleague.editor.clickEnd(sentence)
    await Promise.all([
      author.type(...lines.slice(4, 11), ''),
      colleague.page.keyboard.type(remark, { delay: 150 }),
    ])
    await expect.poll(() => author.editor.lines()).toContain(sentence + remark)
    await author.goOffline()
    await author.type(...lines.slice(11), '')
    await author.goOnline()
    await expect.poll(() => colleague.editor.listing()).toBe(await author.editor.listing())

    const { plan } = TypedPlan.parse(await (await chair.request('GET', `/plans/${id}/plan`)).json())
    expect(plan.title).toBe(lines[0])
    expect(plan.sections.map(({ kind }) => kind)).toEqual(sections)
    expect(plan.goals.map(({ value }) => value)).toEqual(goals)
    expect(plan.monthly.map((item) => `${item.months.join()} ${item.title}`)).toEqual(items)
    expect(plan.costs?.map(({ amount }) => amount.value)).toEqual(costs)
    expect(plan.budget?.stated).toMatchObject({ amount: { value: total } })

    const word = await chair.request('GET', `/plans/${id}/export/docx`)
    const { value } = await mammoth.extractRawText({ buffer: Buffer.from(await word.arrayBuffer()) })
    expect(value).toContain(lines[0])
    expect(wordsOf(value.split('\n'))).toContain(wordsOf(lines.with(2, sentence + remark).slice(1)))
  },
)
