import { type DiffPiece, redlineOf } from '#shared/plan/compare/wordDifference.ts'
import { moveLabel, REPORT_WORDS } from '#shared/record/consultation/words.ts'
import type { SuggestedText } from '#shared/record/threads.ts'
import { useMessages } from '../i18n/messages.ts'
import { usePlanLang } from './planLang.ts'

const TAGS = { same: 'span', added: 'ins', removed: 'del' } as const

/** A diff, with deletions struck and insertions underlined. */
export function Pieces({ pieces }: { pieces: readonly DiffPiece[] }) {
  return pieces.map(({ kind, text }, index) => {
    const Tag = TAGS[kind]
    // A paragraph that is only split or joined would show nothing.
    return <Tag key={index}>{kind !== 'same' && text === '\n' ? '¶\n' : text}</Tag>
  })
}

/** Two wordings as one. */
export function Redline(text: SuggestedText) {
  const move = moveLabel(text, useMessages(REPORT_WORDS))
  return (
    <span className="prewrap" lang={usePlanLang()}>
      {move !== '' && <strong>{move}</strong>}
      <Pieces pieces={redlineOf(text.before, text.after)} />
    </span>
  )
}
