import { toBase64 } from 'lib0/buffer'
import { FILE_MEDIA_TYPES, type FileContent } from './file.ts'

export const dataUrl = (file: FileContent | undefined): string | undefined =>
  file && `data:${FILE_MEDIA_TYPES[file.type]};base64,${toBase64(file.bytes)}`
