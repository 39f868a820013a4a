import * as Y from 'yjs'
import { exportedBody, exportedFront } from '#shared/documents/export/exportedText.ts'
import { embedFiles } from '#shared/plan/files/embeddedFile.ts'
import type { FileContent, FileHash } from '#shared/plan/files/file.ts'
import { filesInUpdate } from '#shared/plan/files/filesInUpdate.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { JSON_HEADER, readPlanJson } from '#shared/reading/inputs/planJson.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { templateApi } from '#shared/wire/routes/templates.ts'
import { call } from '../../../api/call.ts'
import { ResponseError, NetworkError } from '../../../api/errors.ts'
import { loadFile } from '../../../sync/files/transfer.ts'
import { readPlanDoc } from '../../../sync/plans/copyPlan.ts'
import { createPlans } from '../../../sync/plans/createPlans.ts'
import type { CopyOwner } from '../../../sync/planSession.ts'

export async function savePlanAsTemplate(
  me: CopyOwner,
  plan: PlanId,
  mustSync: boolean,
  name: string,
): Promise<void> {
  const { front, body } = await readPlanDoc(me, plan, mustSync, (doc) => ({
    front: exportedFront(doc, frontOf(doc)),
    body: exportedBody(doc),
  }))
  // The plan's own document may still refer to deleted images.
  const copy = new Y.Doc()
  writeBlocks(copy, front, [], body)
  const images = new Map<FileHash, FileContent>()
  for (const hash of filesInUpdate(Y.encodeStateAsUpdate(copy))) {
    const image = await loadFile(me.user.id, plan, hash)
    if (image === null) throw new NetworkError('an image could not be downloaded')
    images.set(hash, image)
  }
  const content = JSON.stringify({ ...JSON_HEADER, front, body, files: embedFiles(images) })
  await call(templateApi.create, { body: { name, content } })
}

/** Returns the new plan's path. */
export async function createFromTemplate(me: CopyOwner, template: string): Promise<string> {
  const read = readPlanJson((await call(templateApi.get, { params: { template } })).content)
  if (!read.ok) throw new ResponseError('malformed')
  return createPlans(me, [read.content])
}
