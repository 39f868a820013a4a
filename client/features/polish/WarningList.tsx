import { type FactWarning, warningId } from '#shared/text/factWarnings.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { revisionWords } from '../comments/revisionMessages.ts'
import { polishWords } from './messages.ts'
import './polish.css'

type Props = {
  warnings: readonly FactWarning[]
  onShow?: (warning: FactWarning) => void
  onSettle?: ((warning: FactWarning) => void) | undefined
}

/** What a revised text adds, changes or leaves out, and what was not checked. */
export function WarningList({ warnings, onShow, onSettle }: Props) {
  const words = useMessages(polishWords)
  const { unchecked } = useMessages(revisionWords)
  const describe = ({ before, after }: FactWarning): string => {
    if (after === undefined) return words.dropped(before?.text ?? '')
    return before ? words.changed(before.text, after.text) : words.added(after.text)
  }
  return (
    <>
      <p role="status">
        <strong>{warnings.length > 0 ? words.toSettle(warnings.length) : words.noWarnings}</strong>
      </p>
      {warnings.length > 0 && (
        <ul className="list box divided polish-warnings" aria-label={words.facts} tabIndex={0}>
          {warnings.map((warning) => {
            const fact = warning.after ?? warning.before
            return (
              <li key={warningId(warning)} className="row padded">
                <span className="grow">
                  {describe(warning)}{' '}
                  {fact?.clause !== fact?.text && <span className="soft">…{fact?.clause}…</span>}
                </span>
                {onShow && warning.after && (
                  <Button small onClick={() => onShow(warning)}>
                    {words.edit}
                  </Button>
                )}
                {onSettle && (
                  <Button small onClick={() => onSettle(warning)}>
                    {warning.after ? words.confirm : words.omit}
                  </Button>
                )}
              </li>
            )
          })}
        </ul>
      )}
      <p className="hint">{unchecked}</p>
    </>
  )
}
