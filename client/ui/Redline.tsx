import { wordDifference } from '#shared/plan/wordDifference.ts'
import { usePlanLang } from './planLang.ts'

const TAGS = { same: 'span', added: 'ins', removed: 'del' } as const

/** Two wordings as one, with deletions struck and insertions underlined. */
export function Redline({ before, after }: { before: string; after: string }) {
  return (
    <span className="prewrap" lang={usePlanLang()}>
      {wordDifference(before, after).map(({ kind, text }, index) => {
        const Tag = TAGS[kind]
        // A paragraph that is only split or joined would show nothing.
        return <Tag key={index}>{kind !== 'same' && text === '\n' ? '¶\n' : text}</Tag>
      })}
    </span>
  )
}
