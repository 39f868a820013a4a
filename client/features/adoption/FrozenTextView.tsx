import { ballotWords } from './messages/ballot.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { ErrorText } from '../../ui/ErrorNote.tsx'
import { DocumentView } from '../../ui/files/DocumentView.tsx'
import type { FrozenState } from '../export/frozenCopy.ts'

export function FrozenTextView({ copy, problem }: FrozenState) {
  const words = useMessages(ballotWords)
  const common = useMessages(commonWords)
  const document = copy?.frozen.document
  if (problem) return <ErrorText>{words[problem]}</ErrorText>
  if (!document) return <p className="soft">{common.loading}</p>
  return <DocumentView document={document} label={words.frozenText} />
}
