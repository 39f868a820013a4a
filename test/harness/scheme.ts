import * as Y from 'yjs'
import { prepareFile } from '#shared/plan/files/prepareFile.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { nodesOfBlocks } from '#shared/text/toNodes.ts'
import { testId } from './ids.ts'
import { imageFile, imageNode } from './images.ts'

export const PHOTO = prepareFile(imageFile('png'))

const SCHEME = `2026年职工之家建设方案
一、工作目标
1、新建兴趣小组6个。（60分）
2、职工满意率达到90%。（40分）
二、月程安排
三月份：
举办健步走，经费2000元
五月份：
组织职工体检
`

/** The first update, in base64, of a plan with goals, items, a score sheet and PHOTO. */
export function illustratedScheme(): string {
  const { front, blocks } = readSource(SCHEME, testId)
  const doc = new Y.Doc()
  writeBlocks(doc, front, blocks, [...nodesOfBlocks(blocks), imageNode(PHOTO)])
  return Buffer.from(Y.encodeStateAsUpdate(doc)).toString('base64')
}
