import { blocksToText } from '#shared/documents/export/text.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'

export const plainText = ({ blocks }: RenderedDocument): string => `${blocksToText(blocks)}\n`
