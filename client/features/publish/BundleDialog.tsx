import { exportFileName } from '../../../shared/export/formats.ts'
import { renderDocument } from '../../../shared/render/render.ts'
import { routeUrl } from '../../../shared/wire/route.ts'
import { BUNDLE_MEDIA_TYPE, publishingApi } from '../../../shared/wire/routes/publishing.ts'
import { request } from '../../api/request.ts'
import { useMessages } from '../../i18n/messages.ts'
import { verifyWords } from './verify/messages.ts'
import { saveAsFile } from '../../lib/saveAsFile.ts'
import { SaveStatus } from './SaveStatus.tsx'
import { useTask } from '../../ui/useTask.ts'
import { useMe } from '../../ui/useMe.ts'
import { Button } from '../../ui/Button.tsx'
import { Dialog } from '../../ui/Dialog.tsx'
import type { DialogProps } from './props.ts'

export default function BundleDialog({ session, onClose }: DialogProps) {
  const me = useMe()
  const words = useMessages(verifyWords)
  const task = useTask<string>()
  const download = async (): Promise<string> => {
    const url = routeUrl(publishingApi.bundle, { plan: session.plan })
    const file = await request(url, {}, me.user.id, (bytes, type) => {
      if (type !== BUNDLE_MEDIA_TYPE) throw new TypeError('unexpected content type')
      return new Uint8Array(bytes)
    })
    const name = exportFileName(renderDocument(session.doc).title, 'jsonl')
    saveAsFile(name, file, BUNDLE_MEDIA_TYPE)
    return name
  }
  return (
    <Dialog dismissible={false} title={words.bundle} onClose={onClose}>
      <p>{words.purpose}</p>
      <p className="soft">{words.contents}</p>
      <div className="row spaced">
        <Button variant="primary" onClick={() => task.run(download)}>
          {words.download}
        </Button>
        <a href="/verify" target="_blank">
          {words.title}
        </a>
      </div>
      <SaveStatus task={task} />
    </Dialog>
  )
}
