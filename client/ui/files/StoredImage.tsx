import type { ImageAttrs } from '#shared/plan/blocks/image.ts'
import { fileWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanFiles } from '../../sync/files/planFiles.ts'
import { useFileUrl } from './useFileUrl.ts'
import './storedImage.css'

/** An image as wide as its container, or a placeholder of the same size. */
export function StoredImage({ files, image }: { files: PlanFiles; image: ImageAttrs }) {
  const words = useMessages(fileWords)
  const url = useFileUrl(files, image.file)
  return (
    <span className="stored-image" style={{ paddingTop: `${(100 * image.height) / image.width}%` }}>
      {url ? (
        <img src={url} alt={image.alt || words.image} draggable={false} />
      ) : (
        <span>{url === null && words.unavailable}</span>
      )}
    </span>
  )
}
