import { federationWords } from './messages/federation.ts'
import { useMessages } from '../../i18n/messages.ts'
import { PageLink } from '../../ui/PageLink.tsx'
import './federation.css'

/** Leads a federation's staff from home to the overview. */
export function FederationLink() {
  const words = useMessages(federationWords)
  return (
    <PageLink to="/federation" className="row federation-link">
      <strong>{words.title}</strong> {words.lead}
    </PageLink>
  )
}
