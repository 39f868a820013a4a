import { useEffect, useState } from 'react'
import { MAX_BUNDLE_BYTES } from '../../../../shared/bundle/format.ts'
import { reportVerdict } from '../../../../shared/bundle/report.ts'
import { type Verdict, verifyBundle } from '../../../../shared/bundle/verify.ts'
import { writeHtml } from '../../../../shared/export/html.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { verifyWords } from './messages.ts'
import { isPageReady } from '../../../lib/prefetch.ts'
import { EntryLayout } from '../../../ui/EntryLayout.tsx'
import { Button } from '../../../ui/Button.tsx'
import { Field } from '../../../ui/Field.tsx'
import './verify.css'

async function check(form: FormData): Promise<Verdict | 'unreadable'> {
  const file = form.get('file')
  if (!(file instanceof File) || file.size > MAX_BUNDLE_BYTES) return 'unreadable'
  const typed = (name: string): string | undefined => (form.get(name) as string).trim() || undefined
  return verifyBundle(new Uint8Array(await file.arrayBuffer()), { code: typed('code'), key: typed('key') })
}

function Report({ verdict }: { verdict: Verdict }) {
  const words = useMessages(verifyWords)
  const lines = reportVerdict(verdict, useLanguage())
  if (!verdict.ok) return <p className="error-note">{lines}</p>
  return (
    <>
      <p
        className={verdict.codeChecked || verdict.keyChecked ? 'note tone-good verify-match' : 'warning-note'}
      >
        {lines.join('\n')}
      </p>
      <details>
        <summary>{words.text}</summary>
        <iframe
          title={words.text}
          sandbox=""
          srcDoc={writeHtml(verdict.bundle.text.document, {}, verdict.bundle.files).text}
        />
      </details>
    </>
  )
}

/** Checks a bundle in the browser. It sends no request and needs no session. */
export default function VerifyPage() {
  const words = useMessages(verifyWords)
  const [result, setResult] = useState<Verdict | 'working' | 'unreadable' | null>(null)
  useEffect(() => isPageReady.set(true), [])
  return (
    <EntryLayout title={words.title}>
      <form
        className="verify"
        onChange={() => setResult(null)}
        onSubmit={(event) => {
          event.preventDefault()
          setResult('working')
          check(new FormData(event.currentTarget)).then(setResult, () => setResult('unreadable'))
        }}
      >
        <p className="soft">{words.local}</p>
        <Field label={words.file} name="file" type="file" required />
        {(['code', 'key'] as const).map((name) => (
          <Field key={name} label={words[name]} name={name} autoComplete="off" spellCheck={false} />
        ))}
        <Button type="submit" variant="primary">
          {words.check}
        </Button>
        <div role="status">
          {typeof result === 'string' ? <p>{words[result]}</p> : result && <Report verdict={result} />}
        </div>
      </form>
    </EntryLayout>
  )
}
