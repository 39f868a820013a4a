/** Fields that are set in any order, on two offline devices, are what the text and its Word file say. */
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { type FieldName, fieldsIn, fieldRuns } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { type EntryKind, FIELDS_OF, type FieldValues } from '#shared/reading/reader/fields/values.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { FIRST_SEED, sampled } from '../harness/cases.ts'
import { exportDoc, importDoc } from '../harness/exporting.ts'
import { testId } from '../harness/ids.ts'
import { entryDraftOf, openEntry, saveFields, typedPlanOf } from '../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../harness/merge/headlessEditor.ts'
import { fork, threeWay } from '../harness/merge/replicas.ts'

type Lang = Plan['lang']
/** A value's words in Simplified Chinese, Traditional Chinese and English, and what they mean. */
type Value = [words: [string, string, string], means: (pick: <T>(...each: T[]) => T) => FieldValues]

const LANGS = ['zh-Hans', 'zh-Hant', 'en'] as const
const sum = (comparator: '=' | '<=' | 'about', value: number, unit: string) => ({
  amount: { comparator, value, valueMax: null, unit },
})
const VALUES: Record<FieldName | 'date', Value[]> = {
  target: [
    [
      ['不少于30人', '不少於30人', 'at least 30 members'],
      (pick) => ({ comparator: '>=', value: 30, unit: pick('人', '人', 'members') }),
    ],
    [['95%', '95%', '95%'], () => ({ comparator: '=', value: 95, unit: '%' })],
    [['4—6场', '4—6場', '4–6 sessions'], () => ({ comparator: 'range', value: 4, valueMax: 6 })],
    [['二十五册', '二十五冊', 'twenty-five books'], () => ({ comparator: '=', value: 25 })],
  ],
  due: [
    [['6月底', '6月底', 'end of June'], () => ({ deadline: { month: 6, part: 'late' } })],
    [
      ['9月15日', '9月15日', '15 September'],
      (pick) => ({ deadline: { month: 9, part: null }, time: pick('9月15日', '9月15日', '15 September') }),
    ],
    [['年底', '年底', 'year end'], () => ({ deadline: { month: null, part: 'year-end' } })],
  ],
  // Within the item's month, as moving it is a change of the block and no field of its tail.
  date: [
    [['5月中旬', '5月中旬', 'mid May'], () => ({ months: [5], part: 'mid' })],
    [['5月8日', '5月8日', '8 May'], (pick) => ({ months: [5], time: pick('5月8日', '5月8日', '8 May') })],
  ],
  frequency: [
    [
      ['每周五', '每週五', 'every Friday'],
      (pick) => ({ recurrence: { every: 'week', text: pick('每周五', '每週五', 'every Friday') } }),
    ],
    [
      ['每天', '每天', 'daily'],
      (pick) => ({ recurrence: { every: 'day', text: pick('每天', '每天', 'daily') } }),
    ],
  ],
  status: [[['待定', '待定', 'to be decided'], () => ({ pending: true })]],
  owners: [
    [['王芳', '王芳', 'Tom Baker'], (pick) => ({ owners: [pick('王芳', '王芳', 'Tom Baker')] })],
    [
      ['王芳、张和平', '王芳、張和平', 'Tom Baker, April Jones'],
      (pick) => ({ owners: pick(['王芳', '张和平'], ['王芳', '張和平'], ['Tom Baker', 'April Jones']) }),
    ],
    [['女工委', '婦女部', 'Dr. May Lee'], (pick) => ({ owners: [pick('女工委', '婦女部', 'Dr. May Lee')] })],
  ],
  budget: [
    [['500元', '500元', '£500'], (pick) => sum('=', 500, pick('元', '元', '£'))],
    [['约3万元', '約3萬元', 'about $30,000'], (pick) => sum('about', 30_000, pick('元', '元', '$'))],
    [['不超过1200元', '不超過1200元', 'up to €1,200'], (pick) => sum('<=', 1200, pick('元', '元', '€'))],
  ],
}
const TITLES = ['2027年工会工作计划', '2027年工會工作計劃', 'Union work plan 2027']
const ENTRIES: [EntryKind, string[]][] = [
  ['goal', ['发展新会员', '發展新會員', 'Grow membership']],
  ['goal', ['改善职工休息室。', '改善員工休息室。', 'Improve the staff room.']],
  ['monthlyItem', ['组织春游', '組織春遊', 'Spring picnic']],
  ['monthlyItem', ['检查食堂。', '檢查餐廳。', 'Inspect the canteen.']],
]

type Step = { entry: number; field: number; value: number }
const steps = fc.array(
  fc.record({ entry: fc.nat(ENTRIES.length - 1), field: fc.nat(19), value: fc.nat(11) }),
  {
    maxLength: 10,
    size: 'max',
  },
)

const planOf = (doc: Y.Doc): Plan => {
  const { front, blocks } = blocksOfDoc(doc)
  return readPlan(front, blocks)
}
const entriesOf = ({ goals, monthly }: Plan) => [...goals, ...monthly]

async function save(
  { editor }: HeadlessEditor,
  block: BlockId,
  kind: EntryKind,
  changes: object,
): Promise<void> {
  const typed = typedPlanOf(editor.state)
  const adding = { kind, months: kind === 'goal' ? [] : [5], atCursor: false }
  const opened = typed && openEntry(typed, { block, kind, index: 0, ...('what' in changes && { adding }) })
  if (!opened) throw new Error('no such entry')
  expect(await saveFields(editor, entryDraftOf(opened, changes))).toBeNull()
}

/** Sets fields on a device, and returns the last value of each, by entry and field. */
async function setFields(
  doc: Y.Doc,
  lang: Lang,
  ids: readonly BlockId[],
  list: readonly Step[],
): Promise<Map<string, Value>> {
  const device = new HeadlessEditor(doc)
  const set = new Map<string, Value>()
  for (const { entry, field, value } of list) {
    const kind = ENTRIES[entry]?.[0] ?? 'goal'
    const name = FIELDS_OF[kind][field % FIELDS_OF[kind].length] ?? 'owners'
    const values = VALUES[name === 'due' && kind !== 'goal' ? 'date' : name]
    const chosen = values[value % values.length]
    if (chosen === undefined || ids[entry] === undefined) throw new Error('no such value')
    await save(device, ids[entry], kind, { [name]: chosen[0][LANGS.indexOf(lang)] })
    set.set(`${entry} ${name}`, chosen)
  }
  return set
}

test.each(LANGS)(
  '[T5] fields set on two offline devices are read from the text and its Word file: %s',
  async (lang) => {
    const pick = <T>(...each: T[]): T => each[LANGS.indexOf(lang)] as T
    const blank = importDoc(pick(...TITLES))
    const author = new HeadlessEditor(blank)
    const ids: BlockId[] = []
    for (const [kind, sentences] of ENTRIES) {
      const id = testId()
      await save(author, id, kind, { what: pick(...sentences) })
      ids.push(id)
    }
    const expectValues = (plan: Plan, values: ReadonlyMap<string, Value>): void => {
      for (const [key, [, means]] of values) {
        const sentence = pick(...(ENTRIES[Number.parseInt(key)]?.[1] ?? [])).replace(/[。.]$/u, '')
        expect(entriesOf(plan).filter(({ quote }) => quote.includes(sentence))).toMatchObject([means(pick)])
      }
    }
    await fc.assert(
      fc.property(steps, steps, steps, async (before, first, second) => {
        const base = fork(1, blank)
        const shared = await setFields(base, lang, ids, before)
        const [theirs, ours] = [fork(2, base), fork(3, base)]
        const changesOf = async (doc: Y.Doc, list: Step[]) =>
          new Map(
            [...(await setFields(doc, lang, ids, list))].filter(([key, value]) => shared.get(key) !== value),
          )
        const [their, our] = [await changesOf(theirs, first), await changesOf(ours, second)]
        const { doc, conflicts } = threeWay(base, ours, theirs)

        const contested = [...our].filter(([key, value]) => their.has(key) && their.get(key) !== value)
        expect(conflicts.map((one) => one.ours).toSorted()).toEqual(
          contested.map(([, [words]]) => pick(...words)).toSorted(),
        )
        expectValues(planOf(doc), new Map([...shared, ...our, ...their]))
        for (const { text } of blocksOfDoc(doc).blocks)
          expect(fieldRuns(text, fieldsIn(text)).length).toBeLessThan(2)

        for (const conflict of conflicts) expect(applyChoice(doc, conflict, 'ours')).toBe('applied')
        const decided = new Map([...shared, ...their, ...our])
        expectValues(planOf(doc), decided)
        expectValues(planOf(importDoc((await exportDoc(doc, 'docx')).bytes)), decided)
      }),
      { seed: FIRST_SEED, numRuns: sampled(12, 400) },
    )
  },
)
