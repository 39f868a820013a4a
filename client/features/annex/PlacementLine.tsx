import type { Editor } from '@tiptap/core'
import { useRef, useState } from 'react'
import type { FieldPlacement } from '#shared/plan/blocks/block.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { setFieldPlacement } from '../../editor/commands/fieldPlacement.ts'
import { hasAnnexFields, hasEntries } from '../../editor/readings/annexNotes.ts'
import { usePlanSelector } from '../../editor/readings/planStore.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useFront } from '../../lib/useFront.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { lazyDialog } from '../../ui/lazyDialog.tsx'
import type { DocReading } from '../../ui/useDocReading.ts'
import { annexWords } from './messages.ts'
import './annex.css'

const PaperPreview = lazyDialog(() => import('./PaperPreview.tsx'))

/** `listed` and `unlisted` are the two settings of a plan that has entries, but no fields in brackets. */
type State = FieldPlacement | 'offer' | 'listed' | 'unlisted'

function stateOf(typed: Pick<TypedPlanState, 'front' | 'blocks' | 'plan'>): State | null {
  const { summary, fields } = typed.front
  if (summary) return null
  if (hasAnnexFields(typed)) return fields ?? 'offer'
  if (fields === undefined || !hasEntries(typed)) return null
  return fields === 'annex' ? 'listed' : 'unlisted'
}

/** The states in which each place shows the line to those who may change the setting. */
const SHOWN: Record<'text' | 'files' | 'lastLook', readonly State[]> = {
  text: ['offer', 'annex', 'inline'],
  files: ['offer', 'listed', 'unlisted'],
  lastLook: ['offer'],
}

/** The buttons of each state: their words, and the setting that they choose. */
const CHOICES = {
  offer: [
    ['toAnnex', 'annex'],
    ['keepInline', 'inline'],
  ],
  annex: [['toInline', 'inline']],
  inline: [['toAnnex', 'annex']],
  listed: [['detach', 'inline']],
  unlisted: [['attach', 'annex']],
} as const satisfies Record<State, readonly [string, FieldPlacement][]>

type Props = {
  session: PlanSession
  /** False for a frozen text, for those who cannot edit, and in 建议模式, where a setting cannot be suggested. */
  mayChange: boolean
  place?: keyof typeof SHOWN
}
type LineProps = Props & { state: State | null; onChoose: (placement: FieldPlacement) => void }

/** Says where the bracketed fields are printed, with a preview and the switch. */
function Line({ session, state, mayChange, place = 'text', onChoose }: LineProps) {
  const words = useMessages(annexWords)
  const [isPreviewing, setPreviewing] = useState(false)
  const [isAnswered, setAnswered] = useState(false)
  const line = useRef<HTMLDivElement>(null)
  if (state === null) return null
  // Away from the text, the line goes on showing the answer. Those who cannot switch only need to know what grey words mean.
  const isShown = mayChange
    ? SHOWN[place].includes(state) || (isAnswered && place !== 'text')
    : place === 'text' && state === 'annex'
  if (!isShown) return null

  const choose = (placement: FieldPlacement): void => {
    onChoose(placement)
    setAnswered(true)
    // The pressed button may be gone.
    line.current?.focus({ preventScroll: true })
  }
  return (
    <div ref={line} className="placement-line" role="group" aria-label={words.title} tabIndex={-1}>
      <span aria-live="polite">{words[state]}</span>
      <Button variant="link" onClick={() => setPreviewing(true)}>
        {words.preview}
      </Button>
      {mayChange &&
        CHOICES[state].map(([name, placement]) => (
          <Button key={name} variant="link" onClick={() => choose(placement)}>
            {words[name]}
          </Button>
        ))}
      {isPreviewing && (
        <PaperPreview session={session} isOffer={state === 'offer'} onClose={() => setPreviewing(false)} />
      )}
    </div>
  )
}

type EditorProps = Props & { editor: Editor | null; onChanged?: () => void }

/** The line beside an editor, which can undo the switch. */
export function PlacementLine({ editor, onChanged, ...props }: EditorProps) {
  const state = usePlanSelector(editor, stateOf)
  if (editor === null) return null
  const choose = (placement: FieldPlacement): void => {
    asOneUndo(editor, () => setFieldPlacement(editor, placement))
    onChanged?.()
  }
  return <Line {...props} state={state} onChoose={choose} />
}

/** The line on the tab of files. `reading` lags behind the text, so the setting itself is followed. */
export function FilePlacementLine({ reading, ...props }: Props & { reading: DocReading }) {
  const { doc, front } = props.session
  const state = useFront(doc, () => stateOf({ ...reading, front: frontOf(doc) }))
  return (
    <Line {...props} place="files" state={state} onChoose={(placement) => front.set('fields', placement)} />
  )
}
