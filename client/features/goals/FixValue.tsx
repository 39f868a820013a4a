import { requestFix, type FixField } from '../../editor/readings/fixRequest.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { fixWords } from '../fix/messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'

type FixValueProps = {
  block: BlockId
  field: FixField
  /** Index among the block's goals. */
  goal: number
  /** The column heading. */
  name: string
  /** Null if the text gives no value. */
  value: string | null
  missing: string
  /** The uncorrected value, or null if there is no correction. */
  automatic: string | null
  editable: boolean
}

/** A table value that opens the correction form. */
export function FixValue({ block, field, goal, name, value, missing, automatic, editable }: FixValueProps) {
  const words = useMessages(fixWords)
  const content = value ?? <span className="hint">{missing}</span>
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
          {content}
        </Button>
      ) : (
        content
      )}
      {automatic !== null && (
        <small className="panel-chip tone-warn" title={title}>
          {words.fixed}
        </small>
      )}
    </>
  )
}
