import type { Review } from '#shared/documents/polish/sources.ts'
import { useMessages } from '../../i18n/messages.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { reportWords } from '../check/reportMessages.ts'
import { polishWords } from './messages.ts'

/** What was pasted into a summary: the sentences to read beside their reports, then the text with its new wording shaded. */
export function SummaryReview({ review: { doubts, paragraphs } }: { review: Review }) {
  const words = useMessages(polishWords)
  const { doubts: count, reported } = useMessages(reportWords)
  const lang = usePlanLang()
  return (
    <>
      {doubts.length > 0 && (
        <>
          <strong>{count(doubts.length)}</strong>
          <ul className="list box divided">
            {doubts.map((doubt, index) => (
              <li key={index} className="padded">
                <div lang={lang}>{doubt.sentence}</div>
                <div className="text-warn small prewrap">
                  {reported(doubt.figure, doubt.reported.join('\n'))}
                </div>
              </li>
            ))}
          </ul>
        </>
      )}
      <p className="hint">{words.shaded}</p>
      <div className="box padded polish-text" lang={lang}>
        {paragraphs.map((pieces, index) => (
          <p key={index}>
            {pieces.map(({ text, isNew }, at) => (isNew ? <mark key={at}>{text}</mark> : text))}
          </p>
        ))}
      </div>
    </>
  )
}
