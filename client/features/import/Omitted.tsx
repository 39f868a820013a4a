import type { Omission } from '#shared/reading/inputs/omissions.ts'
import { importWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'

/** Lists the file's content that will not be imported. */
export function Omitted({ omitted }: { omitted: readonly Omission[] }) {
  const words = useMessages(importWords)
  if (omitted.length === 0) return null
  return (
    <div className="stack gap-1 import-omitted">
      <p>{words.omitted}</p>
      <ul className="import-lines" aria-label={words.omitted} tabIndex={0}>
        {omitted.map(({ kind, text }) => (
          <li key={kind}>
            {words.omission(kind)} {text !== '' && <q className="soft">{text}</q>}
          </li>
        ))}
      </ul>
    </div>
  )
}
