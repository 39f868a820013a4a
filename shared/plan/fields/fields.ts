/**
 * Labelled fields as words: 发展新会员（目标：不少于30人；负责人：王芳）. Finds and removes them, for the reader, the
 * fields editor and the merge. What a value means is the reader's business.
 */
import { allMatches } from '../lib/matches.ts'
import { memoizeRecent } from '../lib/memoize.ts'
import { splitRuns } from '../lib/splitRuns.ts'

/** In the order in which a tail lists them. */
export const FIELD_NAMES = ['target', 'due', 'frequency', 'status', 'owners', 'budget'] as const
export type FieldName = (typeof FIELD_NAMES)[number]

/** 本目标经费, This task’s lead: a field of one entry alone. `nth`, from 1, tells overlapping entries apart. */
export type FieldScope = { kind: 'goal' | 'monthlyItem'; nth: number | null }
/** The label starts at `start`, and the value runs from `from` to `to`. */
type Pair = { name: FieldName | null; start: number; from: number; to: number; scope?: FieldScope }
export type LabelledField = Pair & { name: FieldName }
/** Labelled values in a row, with their brackets. `fields` leaves out other labels, such as 地点：. */
export type Tail = { start: number; end: number; isBracketed: boolean; fields: LabelledField[] }
export type FieldTextEdit = { from: number; to: number; text: string }

const SYNONYMS: Record<FieldName, string> = {
  target: '(?:工作|年度|量化|具[体體]|考核)?(?:目[标標]|指[标標])值?|targets?|KPI',
  due:
    '(?:本[项項]|完成|截止|活[动動]|[实實]施|[举舉][办辦])?(?:[时時][间間限]|期限|日期)|月份|' +
    'own (?:date|deadline)|due(?: date| by)?|deadline|(?:target |completion )?dates?|(?:by )?when|time(?:scale|line|frame)',
  frequency: '[频頻][次率]|[周週]期|frequency|repeats|how often',
  status: '[状狀][态態]|status',
  owners:
    '(?:本[项項])?(?:[负負][责責]|[责責]任|[牵牽][头頭]|[承主][办辦])(?:人|者|方|[单單]位|部[门門]|科室|[领領][导導])?|' +
    'owners?|(?:own )?lead|led by|(?:person )?responsible|responsibility|in charge|who|assigned to',
  budget:
    '(?:活[动動]|所需|本[项項])?(?:[经經][费費](?:[预預]算)?|[预預]算(?:金[额額]|[经經][费費])?|[费費]用|金[额額])|' +
    '(?:own )?budget|(?:estimated )?costs?',
}
/** A label starts a clause. After one space only Chinese does: "our target: 500" is a sentence. */
const CLAUSE_START = String.raw`(?<=(?:^|[（(；;，,。.\n|•–—-])\s{0,4}|\s\s|\s(?=\p{Script=Han}))`
const OTHER_LABEL = String.raw`\p{Script=Han}{2,8}|[a-z][a-z-]{1,15}(?: [a-z]{1,12}){0,2}`
const SCOPE = "本(?:目[标標]|事[项項])|this (?:goal|task)['’]s "
const NAMED_LABEL = FIELD_NAMES.map((name) => `(${SYNONYMS[name]})`).join('|')
const LABEL = new RegExp(
  `${CLAUSE_START}(?:(?:${SCOPE})?(?:${NAMED_LABEL})(?:(?<=(?:${SCOPE})[^:：]{2,12}) ?\\d{1,3})?|${OTHER_LABEL})` +
    ' ?[:：](?!//)[^\\S\\n]{0,4}',
  'giu',
)
const MAY_HAVE_SCOPE = new RegExp(SCOPE, 'iu')
const SCOPED_LABEL = new RegExp(`^(${SCOPE})\\D+(\\d*)`, 'iu')

function scopeOf(label: string): FieldScope | undefined {
  const [, prefix, nth] = SCOPED_LABEL.exec(label) ?? []
  if (prefix === undefined) return undefined
  return { kind: /目|goal/iu.test(prefix) ? 'goal' : 'monthlyItem', nth: nth ? Number(nth) : null }
}

const SENTENCE_END =
  /[；;。]|(?<!\b(?:St|Mr|Mrs|Ms|Dr|Prof|Rev|incl?|[A-Z]))\.(?= {1,4}[A-Z]|\s{0,4}$|\n)|, (?:who|which)\b/uy
/** Prose that follows a value and is about something else: 负责人：王芳，6月底前完成. */
const OTHER_CLAUSE: Partial<Record<FieldName, RegExp>> = {
  owners:
    /[，,；;。] ?(?:(?:[^，,；;。.:：（()）\n]|(?<=\d)[.,](?=\d)){0,24}?(?:\d[月日元万萬人名次%]|\d [A-Z]|[\p{Sc}每]|[月年][份初中底前]|待定|完成)|[由负負]|(?:who|which|with|by|to|but|from)\b)/uy,
  due: /[，,；;。] ?(?:[由在]\D{2}|地[点點]|[经經][费費]|[预預]算|led by|budget)/uy,
  budget: /[，,；;。] ?(?:由[^\d，,；;。]{2,16}(?:[负負][责責]|[牵牽][头頭])|led by)/uy,
}

function isAt(sticky: RegExp | undefined, text: string, at: number): boolean {
  if (sticky !== undefined) sticky.lastIndex = at
  return sticky?.test(text) ?? false
}

/** ；行政200元: another part of a budget. */
const NEXT_SUM = /[；;] ?[^\d，,；;。:：\n]{0,12}(?:\p{Sc}|\d[\d.,]{0,12}[万萬]?元)/uy
/** ，全体参加: a clause that says nothing about time. */
const TIMELESS =
  /[，,](?=\p{Script=Han})[^\d年月日周週旬季期节節假午前后後延迟遲改或除定。；;\n]{2,60}(?:[。；;\n]|$)/uy

/** Where a value ends that has no closing bracket. */
function endsInProse(pair: Pair | null, text: string, at: number): boolean {
  if (pair?.name === 'budget' && isAt(NEXT_SUM, text, at)) return false
  return isAt(SENTENCE_END, text, at) || (pair?.name === 'due' && isAt(TIMELESS, text, at))
}

/** Whether a label such as 奖品： is part of a value: 经费：场地：300元，奖品：200元, or 经费：300元；另加：50元. */
const isPartOf = ({ name, from }: Pair, label: Pair, text: string): boolean =>
  name !== null &&
  (label.start === from ||
    (name === 'budget' && /^(?:\p{Sc}|[\d.,]+[万萬]?元)/u.test(text.slice(label.from, label.from + 16))))

/** Every `label: value` of a text. A value runs to the next label, or to the end of its brackets or its sentence. */
function findPairs(text: string): readonly Pair[] {
  const labels = new Map<number, Pair>()
  for (const label of allMatches(text, LABEL)) {
    const name = FIELD_NAMES.find((_, group) => label[group + 1] !== undefined) ?? null
    const scope = name && scopeOf(label[0])
    labels.set(label.index, {
      name,
      ...(scope && { scope }),
      start: label.index,
      from: label.index + label[0].length,
      to: text.length,
    })
  }
  const pairs: Pair[] = []
  let open: Pair | null = null
  let [depth, openDepth] = [0, 0]
  for (let at = 0; at < text.length; at++) {
    const [unit, label] = [text.charAt(at), labels.get(at)]
    if (label !== undefined) {
      if (!label.name && open?.name && (depth > openDepth || isPartOf(open, label, text))) continue
      if (open !== null) open.to = at
      pairs.push(label)
      ;[open, openDepth] = [label, depth]
      continue
    }
    const isEnd =
      '\n|'.includes(unit) ||
      (depth === openDepth &&
        ('）)'.includes(unit) ||
          (depth === 0 && endsInProse(open, text, at)) ||
          isAt(open?.name && !open.scope ? OTHER_CLAUSE[open.name] : undefined, text, at)))
    if (open !== null && isEnd) [open.to, open] = [at, null]
    depth =
      unit === '\n' ? 0 : Math.max(0, depth + Number('（('.includes(unit)) - Number('）)'.includes(unit)))
  }
  for (const pair of pairs) {
    pair.to = Math.max(pair.from, pair.to)
    // A dash alone is a value.
    const least = pair.from + (/^[–—-]+/u.exec(text.slice(pair.from, pair.to))?.[0].length ?? 0)
    while (pair.to > least && /[\s（(,，;；。.•–—-]/u.test(text.charAt(pair.to - 1))) pair.to -= 1
    // The last point of p.m. ends no sentence.
    if (/^\.[a-z]\.$/iu.test(text.slice(pair.to - 2, pair.to + 1))) pair.to += 1
  }
  return pairs
}

const recentPairs = memoizeRecent(findPairs)

const pairsIn = (text: string): readonly Pair[] =>
  text.includes('：') || text.includes(':') ? recentPairs(text) : []

const isField = (pair: Pair): pair is LabelledField => pair.name !== null

/** The labelled fields of a text, in order. */
export const fieldsIn = (text: string): LabelledField[] => pairsIn(text).filter(isField)

/** Whether a line starts with any label and its value. */
export function isLabelledLine(text: string): boolean {
  const [first] = pairsIn(text)
  return first !== undefined && first.to > first.from && !/[\p{L}\p{N}]/u.test(text.slice(0, first.start))
}

/** A tail's brackets may hold this many characters before and after its labelled values. */
const MAX_ASIDE = 40

/** The tails of a text, in order. */
export function tailsIn(text: string): Tail[] {
  return fieldRuns(text, pairsIn(text)).flatMap((run) => {
    const fields = run.filter(isField)
    const [first] = fields
    if (first === undefined) return []
    const from = Math.max(0, (run[0]?.start ?? 0) - MAX_ASIDE)
    const to = run.at(-1)?.to ?? 0
    const opening = text.slice(from, run[0]?.start).search(/ ?[（(][^（()）\n]*$/u)
    const closing = /^[^（()）\n]*[）)]/u.exec(text.slice(to, to + MAX_ASIDE))
    if (opening >= 0 && closing !== null)
      return { start: from + opening, end: to + closing[0].length, isBracketed: true, fields }
    const { from: start, to: end } = deletion(text, first.start, to)
    return { start, end, isBracketed: false, fields }
  })
}

/** Deletes a range together with the punctuation or the brackets that would be left over. */
export function deletion(text: string, from: number, to: number): FieldTextEdit {
  const [before, after] = [text.slice(Math.max(0, from - 8), from), text.slice(to, to + 8)]
  const widen = (left: RegExp, right: RegExp): FieldTextEdit | null => {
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
    // A dash right after a label is that field's value.
    widen(/(?:[；;，,|•\s]|(?<![:：] ?)[–—-])*$/u, /^(?=[；;，,。.）)\s]|$)/u) ?? { from, to, text: '' }
  )
}

/** Splits fields into runs that have only punctuation between them. */
export const fieldRuns = <T extends Pair>(text: string, fields: readonly T[]): T[][] =>
  splitRuns(fields, (field, last) => !/[\p{L}\p{N}（()）]/u.test(text.slice(last.to, field.start)))

/** The deletions that leave a text without these fields, in order. */
export const fieldDeletions = (text: string, fields: readonly LabelledField[]): FieldTextEdit[] =>
  fieldRuns(text, fields).map((run) => deletion(text, run[0]?.start ?? 0, run.at(-1)?.to ?? 0))

export const applyEdit = (text: string, edit: FieldTextEdit): string =>
  text.slice(0, edit.from) + edit.text + text.slice(edit.to)

/** A text without these fields. */
export const withoutLabelled = (text: string, fields = fieldsIn(text)): string =>
  fieldDeletions(text, fields).reduceRight(applyEdit, text)

/** The text with a clause's end and spaces in place of its bracketed fields, so that offsets stay the same. */
export function withoutBracketedFields(text: string): string {
  const fields = tailsIn(text).flatMap((tail) => (tail.isBracketed ? tail.fields : []))
  const parts: string[] = []
  let end = 0
  for (const { from, to } of fieldDeletions(text, fields)) {
    parts.push(text.slice(end, from), ';'.padEnd(to - Math.max(end, from)))
    end = to
  }
  return parts.join('') + text.slice(end)
}

/** A text without its scoped fields, which say nothing about the lines around it. */
export const withoutScoped = (text: string): string =>
  MAY_HAVE_SCOPE.test(text)
    ? withoutLabelled(
        text,
        fieldsIn(text).filter(({ scope }) => scope),
      )
    : text

/** Whether a line has fields and nothing else, so that it belongs to the line above. */
export function isFieldLine(text: string): boolean {
  const fields = fieldsIn(text)
  return fields.length > 0 && !/[\p{L}\p{N}]/u.test(withoutLabelled(text, fields))
}

/** Where a text ends, before its last punctuation. */
export const endOfWords = (text: string): number =>
  text.trimEnd().replace(/[。；;，,：:]$|(?<!\.\w)\.$/u, '').length

/** 本项负责人, Own budget: a field of only the words that it follows, and not of their paragraph. */
export const isOwnField = (text: string, { start, from }: LabelledField): boolean =>
  /^(?:本[项項]|own )/iu.test(text.slice(start, from))

/** The words of a value that the author cleared, where deleting its words would bring another value back. */
export const BLANK_VALUE = '—'
/** A blank value is shown and printed as nothing. */
export const isBlankValue = (words: string): boolean => /^[—–-]*$/u.test(words.trim())
