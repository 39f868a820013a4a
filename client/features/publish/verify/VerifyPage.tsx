import { FileCheck } from 'lucide-react'
import { useEffect, useState } from 'react'
import { isBundle, isDocumentName, MAX_BUNDLE_BYTES } from '#shared/documents/bundle/format.ts'
import { verifyBundle } from '#shared/documents/bundle/verify.ts'
import { verifyDocx } from '#shared/documents/verify/verifyDocx.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { isPageReady } from '../../../lib/prefetch.ts'
import { Button } from '../../../ui/Button.tsx'
import { EntryLayout } from '../../../ui/EntryLayout.tsx'
import { Field } from '../../../ui/Field.tsx'
import { Form } from '../../../ui/Form.tsx'
import { verifyWords } from './messages.ts'
import { type VerifyState, VerifyResult } from './VerifyResult.tsx'
import './verify.css'

async function check(form: FormData): Promise<VerifyState> {
  const file = form.get('file')
  if (!(file instanceof File) || file.size > MAX_BUNDLE_BYTES) return 'unreadable'
  const [code, key] = ['code', 'key'].map((name) => (form.get(name) as string | null)?.trim() || undefined)
  const bytes = new Uint8Array(await file.arrayBuffer())
  return isBundle(file.name, bytes)
    ? verifyBundle(bytes, { code, key })
    : verifyDocx(bytes, TextDecoder, code)
}

/** Checks an adopted Word file or a bundle in the browser. It sends no request and needs no session. */
export default function VerifyPage() {
  const words = useMessages(verifyWords)
  const [result, setResult] = useState<VerifyState | null>(null)
  const [name, setName] = useState('')
  useEffect(() => isPageReady.set(true), [])
  return (
    <EntryLayout help="verifying" title={words.title}>
      <Form
        className="verify stack"
        onChange={() => setResult(null)}
        onSubmit={(form) => {
          setResult('working')
          check(new FormData(form)).then(setResult, () => setResult('unreadable'))
        }}
      >
        <p className="soft">{words.intro}</p>
        <label className="verify-file">
          <FileCheck size={28} aria-hidden />
          <strong>{name || words.file}</strong>
          <small className="soft">{name ? words.another : words.fileHint}</small>
          <input
            name="file"
            type="file"
            required
            aria-label={words.file}
            onChange={(event) => setName(event.target.files?.[0]?.name ?? '')}
          />
        </label>
        <Field
          label={words.code}
          name="code"
          placeholder="XXXX-XXXX-XXXX-XXXX-XXXX-XXXX"
          autoComplete="off"
          spellCheck={false}
        />
        {name !== '' && !isDocumentName(name) && (
          <Field label={words.key} name="key" autoComplete="off" spellCheck={false} />
        )}
        <Button type="submit" variant="primary">
          {words.check}
        </Button>
        <div role="status" className="stack">
          {result && <VerifyResult result={result} />}
        </div>
      </Form>
    </EntryLayout>
  )
}
