import { templateApi } from '../../../shared/wire/routes/templates.ts'
import { call } from '../../api/call.ts'
import { federationWords } from './messages/federation.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useChange } from '../../ui/change.ts'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { useServerData } from '../../ui/useServerData.ts'

export function SharedTemplates({ mayShare }: { mayShare: boolean }) {
  const words = useMessages(federationWords)
  const templates = useServerData('templates', () => call(templateApi.list))
  const { change, error, onError } = useChange(templates)
  const share = (template: string, shared: boolean): void => {
    change(call(templateApi.share, { params: { template }, body: { shared } })).catch(onError)
  }
  return (
    <section>
      <h2>{words.templates}</h2>
      <p className="soft">{words.templatesIntro}</p>
      <ErrorNote error={error} />
      {templates.data
        ?.filter(({ from }) => from === undefined)
        .map(({ id, name, shared }) => (
          <label key={id} className="share-tick">
            <input
              type="checkbox"
              checked={shared}
              disabled={!mayShare}
              onChange={() => share(id, !shared)}
            />
            {name}
          </label>
        ))}
    </section>
  )
}
