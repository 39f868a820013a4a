/** The title or the sum of a cost, for `CellEditor`. A new cost asks for both. */
import type { Editor } from '@tiptap/core'
import type { ReactNode } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { TABLE_WORDS } from '#shared/reading/table/words.ts'
import type { SetFields } from '#shared/writing/operations.ts'
import { previewEdits } from '#shared/writing/write.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { Field } from '../../ui/Field.tsx'
import { changedSpans, MarkedSentences } from '../fieldEditor/MarkedSentences.tsx'
import { fieldFormWords } from '../fieldEditor/messages.ts'
import { type SaveObstacle, saveOperation } from '../fieldEditor/saveFields.ts'
import type { CellContent, OpenState, Typed } from './CellEditor.tsx'
import type { GridContext } from './gridContext.ts'
import { moneyWords } from './moneyMessages.ts'
import { type ShownRow, taskTableOfState } from './rows.ts'
import { SumReading } from '../answers/SumReading.tsx'

type CostCell = Pick<GridContext, 'latest'> & {
  editor: Editor
  /** The reading that `row` is from. */
  text: TypedPlanState
  /** Undefined for a new cost, which gets the id `block`. */
  row: ShownRow | undefined
  block: BlockId
  column: 'title' | 'budget'
  label: string
}

export function costCell({ editor, text, row, block, column, label, latest }: CostCell): CellContent {
  const { totals, stated, lang } = taskTableOfState(text)
  const { examples } = moneyWords[lang]
  const { columns, costs } = TABLE_WORDS[currentLanguage()]
  const initial = row?.cells[column] ?? ''
  const wordsOf = (typed: Typed): string => (typed.words ?? initial).trim()
  const setting = ({ block: own, index }: ShownRow, words: string): SetFields => ({
    type: 'set',
    entry: { block: own, kind: 'cost', index },
    changes: column === 'title' ? { what: words } : { budget: words },
  })

  const write = (words: string, budget: string, overrides: string | undefined): SaveObstacle | null => {
    if (row === undefined)
      return saveOperation(editor, {
        type: 'add',
        id: block,
        kind: 'cost',
        changes: { what: words, budget },
        addsUp: true,
      })
    const [now] = latest([row])
    if (now?.kind !== 'cost') return { reason: 'gone' }
    const theirs = now.cells[column]
    if (theirs !== initial && theirs !== overrides) return { reason: 'conflict', theirs }
    return saveOperation(editor, setting(now, words))
  }
  const writerOf: CellContent['writerOf'] = (typed) => {
    const [words, budget] = [wordsOf(typed), typed.beside.budget?.trim() ?? '']
    if (words === initial && budget === '') return null
    return (overrides) => Promise.resolve(write(words, budget, overrides))
  }

  const preview = ({ typed, obstacle, id, type }: OpenState): ReactNode => {
    const words = wordsOf(typed)
    const { budget = '' } = typed.beside
    const edits = row && words !== initial ? previewEdits(text, setting(row, words)) : []
    return (
      <>
        {row === undefined && (
          <Field
            label={columns.budget}
            aria-describedby={id}
            placeholder={examples.budget}
            autoComplete="off"
            enterKeyHint="done"
            value={budget}
            onChange={(sum) => type({ beside: { budget: sum } })}
          />
        )}
        <SumReading
          words={column === 'budget' ? words : budget}
          unit={(row?.cost ?? totals[0] ?? stated)?.unit}
          {...{ id, obstacle }}
        />
        {edits.length > 0 && (
          <div className="stack gap-1 fix-outcome">
            <p className="hint">{messagesNow(fieldFormWords).result}</p>
            {edits.map((edit) => (
              <MarkedSentences
                key={edit.block}
                text={edit.text}
                marked={changedSpans(edit.before, edit.text)}
              />
            ))}
          </div>
        )}
      </>
    )
  }

  return {
    initial,
    label: row ? label : messagesNow(moneyWords).title,
    placeholder: examples[column],
    needsSum: row === undefined,
    draft: {
      name: `cost cell ${column} ${row?.key ?? ''}`,
      label: costs,
      words: ({ words, beside }) => `${words === initial ? '' : (words ?? '')} ${beside.budget ?? ''}`.trim(),
      basis: () => row?.cells,
    },
    writerOf,
    preview,
  }
}
