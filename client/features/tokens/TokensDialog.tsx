import { useRef, useState } from 'react'
import { isOfficeLink } from '#shared/documents/papers/officeLink.ts'
import { API_BASE } from '#shared/wire/route.ts'
import { tokenApi, type TokenMade, type TokenRow } from '#shared/wire/routes/tokens.ts'
import { call } from '../../api/call.ts'
import { dayOf } from '../../i18n/dates.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { Button } from '../../ui/Button.tsx'
import { ConfirmButton } from '../../ui/ConfirmDialog.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { Loading } from '../../ui/Loading.tsx'
import { useServerData } from '../../ui/useServerData.ts'
import { tokenWords } from './messages.ts'
import { tokenTitle } from './title.ts'
import { ShownValue, TokenForm, TokenSecret } from './TokenForm.tsx'

function Addresses({ url, isOpen }: { url: string; isOpen: boolean }) {
  const words = useMessages(tokenWords)
  return (
    <details open={isOpen}>
      <summary>{words.addresses}</summary>
      <div className="stack gap-2">
        <ShownValue label={words.apiAddress} value={url + API_BASE} />
        <ShownValue label={words.assistantAddress} value={`${url}/mcp`} />
        <p>
          {words.header} <code>Authorization: Bearer TOKEN</code>
        </p>
        <p>{words.assistant}</p>
        {isOfficeLink(url) && <p>{words.officeOnly}</p>}
      </div>
    </details>
  )
}

/** The chair makes and revokes the API tokens of one plan. */
export default function TokensDialog({ session, onClose }: { session: PlanSession; onClose: () => void }) {
  const { plan } = session
  const words = useMessages(tokenWords)
  const { title } = useMessages(tokenTitle)
  const heading = useRef<HTMLHeadingElement>(null)
  const [made, setMade] = useState<TokenMade | null>(null)
  const { data, error, mutate } = useServerData('tokens', () => call(tokenApi.list, { params: { plan } }))
  const onMade = (token: TokenMade): void => {
    setMade(token)
    void mutate()
  }
  const revoke = async ({ id }: TokenRow): Promise<void> => {
    // The list is fetched after a failure too, because somebody else may have revoked the token.
    await call(tokenApi.revoke, { params: { plan, tokenId: id } }).finally(() => void mutate())
    if (made?.id === id) setMade(null)
  }
  return (
    <Dialog
      help="privacy"
      size="large"
      title={title}
      description={words.lead}
      dismissible={false}
      onClose={onClose}
    >
      <div className="stack gap-4">
        {made === null ? <TokenForm session={session} onMade={onMade} /> : <TokenSecret made={made} />}
        {data && <Addresses url={data.url} isOpen={made !== null} />}
        <section className="stack gap-2">
          <h3 ref={heading} tabIndex={-1}>
            {words.active}
          </h3>
          {error !== undefined && (
            <div className="row">
              <ErrorNote error={error} />
              <Button onClick={() => void mutate()}>{words.retry}</Button>
            </div>
          )}
          {data === undefined && error === undefined && <Loading className="soft" />}
          {data?.tokens.length === 0 && <p className="soft">{words.none}</p>}
          <ul className="list rows">
            {data?.tokens.map((token) => (
              <li key={token.id}>
                <span className="stack gap-1 grow">
                  <span className="prewrap">{token.name}</span>
                  <span className="soft">
                    {token.role === 'chair' ? words.chair : words.roles[token.role]} ·{' '}
                    {dayOf(token.createdAt)}
                  </span>
                </span>
                <ConfirmButton
                  action={words.revoke}
                  title={words.revokeTitle(token.name)}
                  body={words.revokeBody}
                  focusAfter={heading}
                  onConfirm={() => revoke(token)}
                />
              </li>
            ))}
          </ul>
        </section>
      </div>
    </Dialog>
  )
}
