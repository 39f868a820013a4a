import { reportVerdict } from '#shared/documents/bundle/report.ts'
import type { BundleVerdict } from '#shared/documents/bundle/verify.ts'
import { writeHtml } from '#shared/documents/export/html.ts'
import { reportDocx, VERDICT_WORDS } from '#shared/documents/verify/report.ts'
import type { DocxVerdict } from '#shared/documents/verify/verifyDocx.ts'
import type { FileContents } from '#shared/plan/files/file.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Redline } from '../../../ui/Redline.tsx'
import { verifyWords } from './messages.ts'

export type VerifyState = BundleVerdict | DocxVerdict | 'working' | 'unreadable'

function BundleText({ document, files }: { document: RenderedDocument; files: FileContents | undefined }) {
  const words = useMessages(verifyWords)
  return (
    <details>
      <summary>{words.text}</summary>
      <iframe title={words.text} sandbox="" srcDoc={writeHtml(document, {}, files).text} />
    </details>
  )
}

function BundleResult({ verdict }: { verdict: BundleVerdict }) {
  const lines = reportVerdict(verdict, useLanguage())
  if (!verdict.ok) return <p className="error-note">{lines}</p>
  const isConfirmed = (verdict.codeChecked || verdict.keyChecked) && verdict.bundle.round.status !== 'void'
  return (
    <>
      <p className={isConfirmed ? 'note tone-good verify-match' : 'warning-note'}>{lines.join('\n')}</p>
      <BundleText document={verdict.bundle.text.document} files={verdict.bundle.files} />
    </>
  )
}

function toneOf(verdict: DocxVerdict): string {
  if (verdict.answer !== 'same') return 'error-note'
  return verdict.codeChecked && !verdict.isVoid ? 'note tone-good verify-match' : 'warning-note'
}

function DocxResult({ verdict }: { verdict: DocxVerdict }) {
  const words = useMessages(verifyWords)
  const { places } = useMessages(VERDICT_WORDS)
  const { answer, passages, notes } = reportDocx(verdict, useLanguage())
  return (
    <>
      <h2 className={toneOf(verdict)}>{answer}</h2>
      {passages.length > 0 && (
        <>
          <p className="hint">
            <del>{words.removed}</del> <ins>{words.added}</ins>
          </p>
          <ul className="list divided box">
            {passages.map(({ place, adopted, found }, index) => (
              <li key={index} className="padded">
                {place !== 'text' && <div className="hint">{places[place]}</div>}
                <Redline before={adopted} after={found} />
              </li>
            ))}
          </ul>
        </>
      )}
      {notes.map((note) => (
        <p key={note} className="soft">
          {note}
        </p>
      ))}
    </>
  )
}

export function VerifyResult({ result }: { result: VerifyState }) {
  const words = useMessages(verifyWords)
  if (typeof result === 'string')
    return <p className={result === 'working' ? 'soft' : 'error-note'}>{words[result]}</p>
  return 'answer' in result ? <DocxResult verdict={result} /> : <BundleResult verdict={result} />
}
