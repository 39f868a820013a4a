/** Whether the cards of a merge's conflicts show a value that one of their choices loses. */
import { existsSync } from 'node:fs'
import type * as Y from 'yjs'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { isAboutSum, sumChoiceOf } from '#shared/writing/merge/sumChoice.ts'
import type { Expected } from './expected.ts'
import type { Version } from './member.ts'
import { FIELDS } from './view.ts'

// The client's messages look up the stored language as they load. Node's own `localStorage` gives nothing without a file.
const lacksStorage = !Object.getOwnPropertyDescriptor(globalThis, 'localStorage')?.value
if (lacksStorage)
  Object.defineProperty(globalThis, 'localStorage', {
    value: { getItem: () => 'zh-Hans' },
    configurable: true,
  })
const { describeConflict } = await import('../../../client/features/conflicts/describeConflict.ts')
if (lacksStorage) Reflect.deleteProperty(globalThis, 'localStorage')

/** The harness also runs in a checkout of 0.8, whose cards have only the words of each version. */
const valueLines = existsSync(
  new URL('../../../client/features/conflicts/unshownValues.ts', import.meta.url),
) && {
  ...(await import('../../../client/features/conflicts/conflictPlace.ts')),
  ...(await import('../../../client/features/conflicts/rowDifferences.ts')),
  ...(await import('../../../client/features/conflicts/unshownValues.ts')),
}

/** What a card says about its two choices, in Chinese. */
export function cardOf(doc: Y.Doc, conflict: Conflict): string {
  const shown = describeConflict(
    conflict,
    'zh-Hans',
    isAboutSum(conflict) ? sumChoiceOf(readTree(doc), conflict) : null,
  )
  const differences = valueLines ? valueLines.rowDifferences(doc, conflict) : []
  const versions = (['theirs', 'ours'] as const).map((choice) =>
    [
      shown.before + shown[choice] + shown.after,
      ...(valueLines
        ? valueLines.unshownValues({ patch: conflict.patch, differences }, shown, choice, 'zh-Hans')
        : []),
    ].join('\n'),
  )
  const moved = valueLines ? valueLines.movedWords(doc, conflict) : ''
  return [moved + shown.subject, ...versions].join(' | ')
}

const NOT_COUNTED = /不计入|不在任务表中/u

/** The values that a card has in words of its own. */
const LABELS: Record<string, RegExp> = {
  goal: /类别：目标/u,
  monthlyItem: /类别：工作/u,
  cost: /类别：经费|计入经费/u,
  dropped: NOT_COUNTED,
  dismissed: NOT_COUNTED,
  open: /尚未确定|不在任务表中/u,
  pending: /待定|TBC/u,
}

/** Brackets each number, so that 50 is not found in 1,500. */
const withWholeNumbers = (text: string): string =>
  text.replace(/\d+(?:,\d{3})*/gu, (number) => `<${number.replaceAll(',', '')}>`)

/** `key` is one of `differences`: the rows were to be `wanted`, and the choice gave `actual`. */
export function isOnCards(
  cards: readonly string[],
  key: string,
  wanted: Expected['ours'],
  { view, names }: Version,
): boolean {
  const [id = '', part] = key.split(': ')
  const field = FIELDS.find((one) => one === part)
  const has = (words: string): boolean =>
    cards.some((card) => withWholeNumbers(card).includes(withWholeNumbers(words)))
  const [want, is] = [wanted.get(id), view.get(id)?.values]
  const own = names.flatMap((name) => (name.id === id.split(' #')[0] ? name.word : []))
  // A row, its place and its title are shown by its name, and typed words by themselves.
  if (field === undefined || field === 'title') return [...own, want?.title || is?.title || key].some(has)
  // A budget counts unless the card says otherwise, and a cleared value is shown as the one that comes back.
  const shownAs = field === 'counted' && want?.counted !== 'dismissed' ? 'budget' : field
  const value = want?.[shownAs] || is?.[shownAs] || ''
  const label = LABELS[value]
  if (label === undefined) return value.split('+').every(has)
  return cards.some(
    (card) => label.test(card) && (field === 'status' || own.some((word) => card.includes(word))),
  )
}
