import { withImageSources } from '#shared/documents/export/html.ts'
import { type Bytes, type FileContent, type FileHash, isImageType } from '#shared/plan/files/file.ts'
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { imageFiles } from '#shared/reading/render/walk.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import { meetingOf } from '#shared/record/meeting.ts'
import { acceptsObjections, type Publication } from '#shared/record/publicity.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import { hashSecret } from '../../store/secrets.ts'
import type { Store } from '../../store/store.ts'
import { loadFrozen } from '../adoption/frozenPlan.ts'
import { sign } from '../adoption/signing.ts'
import { nextVersion } from '../adoption/versions.ts'
import { committeeNameDuring } from '../people/renaming.ts'
import { publicHtml } from './publicHtml.ts'

const MAX_CACHED_PAGES = 16
const MAX_CACHED_IMAGES = 8
/** 132 bits in base64url. */
const SECRET_LENGTH = 22

type Page = { html: Bytes; images: readonly FileHash[] }

/** Finds and renders public pages. Rendering is cached, because anyone may ask; the record is read every time. */
export class PublicPages {
  private readonly store: Store
  private readonly icp: string | undefined
  private readonly cache = new Map<string, Page>()
  private readonly images = new Map<FileHash, FileContent>()

  constructor(store: Store, icp?: string) {
    this.store = store
    this.icp = icp
  }

  /** Null unless the plan is published. */
  async pathOf(plan: PlanId): Promise<string | null> {
    const page = await this.find(plan)
    return page && `/public/${plan}/${page.secret}`
  }

  /** Null for a wrong or revoked address. */
  async render(id: PlanId, secret: string, at: number, locale?: string): Promise<Page | null> {
    const { store, cache } = this
    const plan = await store.plans.find(id)
    const page = plan && (await this.find(id))
    // Comparing hashes reveals nothing through timing.
    if (!page || hashSecret(secret) !== hashSecret(page.secret)) return null
    const amendment = await nextVersion(store, id)
    const { meeting: typed, rounds } = await readRecordState(store, id)
    const facts = {
      plan: id,
      icp: this.icp,
      page: { ...page, contact: page.contact || typed.contact },
      committee: await committeeNameDuring(store, plan.committee, rounds.at(-1) ?? null),
      isOpen: acceptsObjections(page, at),
      isSuperseded: amendment !== null && (await store.frozenTexts.sealOf(amendment.id)) !== null,
    }
    // Regions that write dates alike share a page, so a header cannot empty the cache.
    const dateForm = formatDate('2000-01-31', 'en', locale)
    const key = JSON.stringify([facts, dateForm, rounds.at(-1)?.corrections?.length])
    const cached = cache.get(key)
    if (cached !== undefined) return cached
    const frozen = await loadFrozen(store, id)
    if (frozen === null) return null
    const { document } = parseFrozen(frozen.canonical)
    const html = withImageSources(
      publicHtml(document, meetingOf({ meeting: typed, rounds }), frozen.round, { ...facts, locale }),
      (hash) => `${secret}/${hash}`,
    )
    const rendered = { html: new TextEncoder().encode(html), images: imageFiles(document.blocks) }
    if (cache.size >= MAX_CACHED_PAGES) cache.clear()
    cache.set(key, rendered)
    return rendered
  }

  /** Only an image of the adopted text: attachments and images of earlier drafts stay private. */
  async image(id: PlanId, secret: string, hash: FileHash, at: number): Promise<FileContent | null> {
    const { store, images } = this
    if (!(await this.render(id, secret, at))?.images.includes(hash)) return null
    const file = images.get(hash) ?? (await store.files.find(id, hash))
    if (!images.has(hash) && images.size >= MAX_CACHED_IMAGES) images.clear()
    if (file === null || !isImageType(file.type)) return null
    images.set(hash, file)
    return file
  }

  /** Ed25519 is deterministic, so the secret can be derived again, but only with the server's key. */
  private async find(plan: PlanId): Promise<(Publication & { secret: string }) | null> {
    const { page } = (await readRecordState(this.store, plan)).publicity
    if (page === null) return null
    const signature = await sign(this.store, `gongni-public-page\n${plan}\n${page.id}`)
    return { ...page, secret: hashSecret(signature).slice(0, SECRET_LENGTH) }
  }
}
