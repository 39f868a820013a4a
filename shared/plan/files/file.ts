import { z } from 'zod'

export const MAX_FILE_BYTES = 10 * 1024 * 1024

/** The SHA-256 of a stored file, in hex. */
export const FileHash = z
  .string()
  .regex(/^[0-9a-f]{64}$/)
  .brand('FileHash')
export type FileHash = z.infer<typeof FileHash>

/** The formats that every browser and word processor shows. */
export const ImageType = z.enum(['jpg', 'png', 'gif'])
export type ImageType = z.infer<typeof ImageType>

export const FileType = z.enum([...ImageType.options, 'pdf', 'docx', 'xlsx', 'pptx', 'doc', 'xls', 'ppt'])
export type FileType = z.infer<typeof FileType>

export const isImageType = (type: FileType): type is ImageType => ImageType.safeParse(type).success

const OOXML = 'application/vnd.openxmlformats-officedocument'

export const FILE_MEDIA_TYPES: Record<FileType, string> = {
  jpg: 'image/jpeg',
  png: 'image/png',
  gif: 'image/gif',
  pdf: 'application/pdf',
  docx: `${OOXML}.wordprocessingml.document`,
  xlsx: `${OOXML}.spreadsheetml.sheet`,
  pptx: `${OOXML}.presentationml.presentation`,
  doc: 'application/msword',
  xls: 'application/vnd.ms-excel',
  ppt: 'application/vnd.ms-powerpoint',
}

export const MAX_IMAGE_SIDE = 65_535
export const Pixels = z.int().min(1).max(MAX_IMAGE_SIDE)

/** Images have a `width` and `height`, as displayed. */
export const FileInfo = z.object({
  hash: FileHash,
  type: FileType,
  size: z.int().min(1).max(MAX_FILE_BYTES),
  width: Pixels.optional(),
  height: Pixels.optional(),
})
export type FileInfo = z.infer<typeof FileInfo>

export const MAX_FILE_NAME_LENGTH = 200

/** A file as an event refers to it. */
export const Attachment = FileInfo.extend({ name: z.string().max(MAX_FILE_NAME_LENGTH) })
export type Attachment = z.infer<typeof Attachment>

export type Bytes = Uint8Array<ArrayBuffer>
export type FileContent = { type: FileType; bytes: Bytes }
export type FileContents = ReadonlyMap<FileHash, FileContent>

export type FileProblem = 'too-large' | 'too-many-pixels' | 'unsupported' | 'not-an-image' | 'damaged'

export class FileError extends Error {
  override readonly name = 'FileError'
  readonly problem: FileProblem
  constructor(problem: FileProblem) {
    super(problem)
    this.problem = problem
  }
}

/** The extension always follows the content, so that a download cannot pose as a program. */
export function downloadName(name: string, type: FileType): string {
  const stem = name.replace(/\.[a-z]\w{1,4}$/iu, '').replace(/[\p{C}\\/:*?"<>|]/gu, '_')
  return `${stem || 'file'}.${type}`
}
