import { requestFix, type FixField } from '../../editor/readings/fixRequest.ts'
import type { BlockId } from '../../../shared/plan/ids.ts'
import { fixWords } from '../fix/messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'

type FixValueProps = {
  block: BlockId
  field: FixField
  /** Which of the block's goals. */
  goal: number
  /** The field's name, as its column says it. */
  name: string
  /** Null where the text says nothing. */
  value: string | null
  missing: string
  /** What the text says by itself, where a member corrected it. */
  automatic: string | null
  editable: boolean
}

/** A value that was read: a click corrects it; a corrected one says so. */
export function FixValue({ block, field, goal, name, value, missing, automatic, editable }: FixValueProps) {
  const words = useMessages(fixWords)
  const shown = value ?? <span className="hint">{missing}</span>
  const title = automatic === null ? undefined : words.automatic(automatic)
  return (
    <>
      {editable ? (
        <Button
          variant="bare"
          className="goals-value"
          aria-label={words.change(name, value ?? missing)}
          aria-haspopup="dialog"
          title={title}
          onClick={({ currentTarget }) => requestFix(currentTarget, block, field, goal)}
        >
          {shown}
        </Button>
      ) : (
        shown
      )}
      {automatic !== null && (
        <small className="panel-chip tone-warn" title={title}>
          {words.fixed}
        </small>
      )}
    </>
  )
}
