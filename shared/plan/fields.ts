/**
 * Labelled fields as words: 发展新会员（目标：不少于30人；负责人：王芳）. Finds and edits them, for the reader, the
 * fields editor and the merge. What a value means is the reader's business.
 */
import type { Plan } from './plan.ts'

/** In the order in which a tail lists them. */
export const FIELD_NAMES = ['target', 'due', 'frequency', 'status', 'owners', 'budget'] as const
export type FieldName = (typeof FIELD_NAMES)[number]

/** The label starts at `start`, and the value runs from `from` to `to`. */
export type LabelledField = { name: FieldName; start: number; from: number; to: number }
type Edit = { from: number; to: number; text: string }

const SYNONYMS: Record<FieldName, string> = {
  target: '(?:工作|年度|量化|具[体體]|考核)?(?:目[标標]|指[标標])值?|targets?|KPI',
  due:
    '(?:完成|截止|活[动動]|[实實]施|[举舉][办辦])?(?:[时時][间間限]|期限|日期)|月份|' +
    'due(?: date| by)?|deadline|(?:target |completion )?date|(?:by )?when|time(?:scale|line|frame)',
  frequency: '[频頻][次率]|[周週]期|frequency|repeats|how often',
  status: '[状狀][态態]|status',
  owners:
    '(?:[负負][责責]|[责責]任|[牵牽][头頭]|[承主][办辦])(?:人|者|方|[单單]位|部[门門]|科室|[领領][导導])?|' +
    'owners?|lead|led by|(?:person )?responsible|responsibility|in charge|who|assigned to',
  budget:
    '(?:活[动動]|所需)?(?:[经經][费費](?:[预預]算)?|[预預]算(?:金[额額]|[经經][费費])?|[费費]用|金[额額])|' +
    'budget|(?:estimated )?costs?',
}
/** A label starts a clause. After one space only Chinese does: "our target: 500" is a sentence. */
const CLAUSE_START = String.raw`(?<=(?:^|[（(；;，,。.\n|•–—-])\s{0,4}|\s\s|\s(?=\p{Script=Han}))`
const LABEL = new RegExp(
  `${CLAUSE_START}(?:${FIELD_NAMES.map((name) => `(${SYNONYMS[name]})`).join('|')}) ?[:：][^\\S\\n]{0,4}`,
  'giu',
)
const VALUE_END = new RegExp(
  [
    /[；;。，\n|]|,(?= ?\p{Script=Han})/u,
    /(?<!\b(?:St|Mr|Mrs|Ms|Dr|Prof|Rev|[A-Z]))\.(?= +[A-Z]|\s*$|\n|\))/u,
    /, (?:who|which|with|by|to|but|from)\b/u,
    // Any other label, such as 地点：.
    /\s\p{Script=Han}{2,6}[:：]|, [A-Z][a-z]+:/u,
  ]
    .map(({ source }) => source)
    .join('|'),
  'u',
)
const MAX_VALUE_LENGTH = 200

/** The value that a text starts with. Brackets that it opens belong to it. */
function valueAtStart(text: string): string {
  const value = text.slice(0, VALUE_END.exec(text)?.index)
  let depth = 0
  const closing = value
    .split('')
    .findIndex((unit) => (depth += Number('（('.includes(unit)) - Number('）)'.includes(unit))) < 0)
  return (closing < 0 ? value : value.slice(0, closing)).replace(/[\s（(,•–—-]{1,8}$/u, '')
}

/** The labelled fields of a text, in order. */
export function fieldsIn(text: string): LabelledField[] {
  if (!text.includes('：') && !text.includes(':')) return []
  const labels = [...text.matchAll(LABEL)]
  return labels.flatMap((label, index) => {
    const name = FIELD_NAMES.find((_, group) => label[group + 1] !== undefined)
    const from = label.index + label[0].length
    const limit = Math.min(from + MAX_VALUE_LENGTH, labels[index + 1]?.index ?? Infinity)
    const to = from + valueAtStart(text.slice(from, limit)).length
    return name === undefined ? [] : { name, start: label.index, from, to }
  })
}

/** Deletes a range together with the punctuation or the brackets that would be left over. */
export function deletion(text: string, from: number, to: number): Edit {
  const [before, after] = [text.slice(Math.max(0, from - 8), from), text.slice(to, to + 8)]
  const widen = (left: RegExp, right: RegExp): Edit | null => {
    const [head, rest] = [left.exec(before)?.[0], right.exec(after)?.[0]]
    if (head === undefined || rest === undefined) return null
    return { from: from - head.length, to: to + rest.length, text: '' }
  }
  return (
    widen(/\s*[（(]\s*$/u, /^[。.]?\s*[）)]/u) ??
    (from === 0 ? widen(/$/u, /^[；;，,。.\s]*/u) : null) ??
    widen(/(?<=[（(])$/u, /^[；;，,。.\s]*/u) ??
    // A line or a sentence of its own.
    widen(/\s*\n[\s•-]*$|(?<=[。.])\s*$/u, /^[；;，,。.]?(?=\n|$)/u) ??
    widen(/(?<=[。.\n] ?)$/u, /^[；;，,。.] */u) ??
    widen(/[；;，,|•–—\s-]*$/u, /^(?=[；;，,。.）)\s]|$)/u) ?? { from, to, text: '' }
  )
}

/** Splits fields into runs that have only punctuation between them. */
export function runsOf(text: string, fields: readonly LabelledField[]): LabelledField[][] {
  const runs: LabelledField[][] = []
  for (const field of fields) {
    const last = runs.at(-1)?.at(-1)
    if (last === undefined || /[\p{L}\p{N}（()）]/u.test(text.slice(last.to, field.start))) runs.push([])
    runs.at(-1)?.push(field)
  }
  return runs
}

/** The deletions that leave a text without these fields, in order. */
export const fieldDeletions = (text: string, fields: readonly LabelledField[]): Edit[] =>
  runsOf(text, fields).map((run) => deletion(text, run[0]?.start ?? 0, run.at(-1)?.to ?? 0))

export const applyEdit = (text: string, edit: Edit): string =>
  text.slice(0, edit.from) + edit.text + text.slice(edit.to)

/** A text without these fields. */
export const withoutLabelled = (text: string, fields = fieldsIn(text)): string =>
  fieldDeletions(text, fields).reduceRight(applyEdit, text)

/** Whether a line has fields and nothing else, so that it belongs to the line above. */
export function isFieldLine(text: string): boolean {
  const fields = fieldsIn(text)
  return fields.length > 0 && !/[\p{L}\p{N}]/u.test(withoutLabelled(text, fields))
}

/** The edit that sets a field's value: in its place, in the tail that the text has, or in a new one. '' removes it. */
export function fieldEdit(text: string, name: FieldName, label: string, value: string): Edit {
  const fields = fieldsIn(text)
  const own = fields.find((field) => field.name === name)
  if (own !== undefined)
    return value === '' ? deletion(text, own.start, own.to) : { from: own.from, to: own.to, text: value }
  const insertion = (at: number, words: string): Edit => ({ from: at, to: at, text: value && words })
  const isChinese = /\p{Script=Han}/u.test(label)
  const separator = isChinese ? '；' : '; '
  const next = fields.find((field) => FIELD_NAMES.indexOf(field.name) > FIELD_NAMES.indexOf(name))
  if (next !== undefined) return insertion(next.start, label + value + separator)
  const last = fields.at(-1)
  if (last !== undefined) return insertion(last.to, separator + label + value)
  const end = text.trimEnd().replace(/[。；;，,]$|(?<!\.\w)\.$/u, '').length
  return insertion(end, isChinese ? `（${label}${value}）` : ` (${label}${value})`)
}

/** The labels that are written. An item's `due` is its `date`. */
export const FIELD_LABELS: Record<Plan['lang'], Record<FieldName | 'date', string>> = {
  'zh-Hans': {
    target: '目标：',
    due: '完成时限：',
    date: '时间：',
    frequency: '频次：',
    status: '状态：',
    owners: '负责人：',
    budget: '经费：',
  },
  'zh-Hant': {
    target: '目標：',
    due: '完成時限：',
    date: '時間：',
    frequency: '頻率：',
    status: '狀態：',
    owners: '負責人：',
    budget: '經費：',
  },
  en: {
    target: 'Target: ',
    due: 'Due: ',
    date: 'Date: ',
    frequency: 'Repeats: ',
    status: 'Status: ',
    owners: 'Owner: ',
    budget: 'Budget: ',
  },
}
