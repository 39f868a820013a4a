import type { Editor } from '@tiptap/core'
import type * as Y from 'yjs'
import type { Finding } from '#shared/plan/check/check.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { markDraftedFrom } from '#shared/text/draftedFrom.ts'
import { setIgnored } from '#shared/text/ignoredFindings.ts'
import { bindingOf } from '../../editor/yjs/binding.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { PageLink } from '../../ui/PageLink.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { reportWords } from './reportMessages.ts'

type Props = {
  finding: Extract<Finding, { kind: 'to-confirm' | 'reported-later' | 'unreported' }>
  /** Null if the text is read-only. */
  editor: Editor | null
  onGo: (block: BlockId) => void
  onFixed: () => void
}

/** A row of 检查 that compares a summary with the reports. It never changes the text. */
export function ReportFinding({ finding, editor, onGo, onFixed }: Props) {
  const words = useMessages(reportWords)
  const { list } = useMessages(readingWords)
  const { viewReports } = useMessages(commonWords)
  const lang = usePlanLang()
  const doc = editor && bindingOf(editor.state)?.doc
  const settle = (label: string, write: (doc: Y.Doc) => void) =>
    doc && (
      <Button
        small
        onClick={() => {
          write(doc)
          onFixed()
        }}
      >
        {label}
      </Button>
    )
  if (finding.kind === 'unreported')
    return (
      <li className="small">
        <p>
          {words.unreported(finding.titles.length)} <span lang={lang}>{list(finding.titles)}</span>
        </p>
        <PageLink to={finding.href}>{viewReports}</PageLink>
      </li>
    )
  if (finding.kind === 'reported-later')
    return (
      <li className="small">
        {finding.lines.map((line) => (
          <p key={line} lang={lang}>
            {line}
          </p>
        ))}
        <p className="row">
          <CopyButton small text={finding.lines.join('\n')} />
          {settle(words.handled, (own) => markDraftedFrom(own, finding.stamps))}
        </p>
      </li>
    )
  return (
    <li>
      <button type="button" className="check-place" lang={lang} onClick={() => onGo(finding.block)}>
        {finding.quote}
      </button>
      <p className="text-warn small prewrap">{words.reported(finding.figure, finding.reported.join('\n'))}</p>
      <p className="row">{settle(words.confirm, (own) => setIgnored(own, [finding.key], true))}</p>
    </li>
  )
}
