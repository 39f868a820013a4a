import { type Overview, DocumentKind } from '../../../shared/wire/federation.ts'
import type { federationWords } from './messages/federation.ts'

export type Affiliate = Overview['committees'][number]

export const hasSubmitted = ({ submissions }: Affiliate, kind: DocumentKind): boolean =>
  submissions.some((submission) => submission.kind === kind)

/** How many committees have submitted each kind of document. */
export const countLines = ({ committees }: Overview, words: (typeof federationWords)['en']): string[] =>
  DocumentKind.options.map((kind) =>
    words.count(
      words.kind[kind],
      committees.filter((committee) => hasSubmitted(committee, kind)).length,
      committees.length,
    ),
  )
