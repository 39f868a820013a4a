import { detectType } from '#shared/plan/files/detectType.ts'
import { FileError, isImageType, MAX_FILE_BYTES } from '#shared/plan/files/file.ts'
import { type PreparedFile, prepareFile } from '#shared/plan/files/prepareFile.ts'

export const IMAGE_ACCEPT = 'image/*'
export const ATTACHMENT_ACCEPT = `${IMAGE_ACCEPT},.pdf,.doc,.docx,.xls,.xlsx,.ppt,.pptx,.wps,.et,.dps`

/** iOS refuses larger canvases. */
const MAX_CANVAS_SIDE = 4096
const JPEG_QUALITY = 0.92

/** Converts another format that this browser decodes, such as WebP, BMP or HEIC. Null if it cannot. */
async function convertToJpeg(bytes: BlobPart): Promise<Uint8Array | null> {
  const image = new Image()
  // Without a media type the browser detects raster formats only, never SVG.
  image.src = URL.createObjectURL(new Blob([bytes]))
  const decoded = await image.decode().then(
    () => true,
    () => false,
  )
  URL.revokeObjectURL(image.src)
  const canvas = document.createElement('canvas')
  const context = canvas.getContext('2d')
  if (!decoded || context === null) return null
  const scale = Math.min(1, MAX_CANVAS_SIDE / Math.max(image.width, image.height))
  canvas.width = Math.ceil(image.width * scale)
  canvas.height = Math.ceil(image.height * scale)
  context.fillStyle = 'white'
  context.fillRect(0, 0, canvas.width, canvas.height)
  context.drawImage(image, 0, 0, canvas.width, canvas.height)
  const jpeg = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, 'image/jpeg', JPEG_QUALITY))
  return jpeg && new Uint8Array(await jpeg.arrayBuffer())
}

/** Reads a picked, pasted or dropped file and removes its location data. Throws FileError. */
export async function readUpload(file: Blob, accept: 'image' | 'any'): Promise<PreparedFile> {
  if (file.size > MAX_FILE_BYTES) throw new FileError('too-large')
  const buffer = await file.arrayBuffer().catch(() => Promise.reject(new FileError('damaged')))
  const source = new Uint8Array(buffer)
  const type = detectType(source)
  if (type !== null && (accept === 'any' || isImageType(type))) return prepareFile(source)
  const converted = type === null ? await convertToJpeg(source) : null
  if (converted === null) throw new FileError(accept === 'image' ? 'not-an-image' : 'unsupported')
  return prepareFile(converted)
}
