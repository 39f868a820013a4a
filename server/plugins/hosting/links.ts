import { createChairLink } from '../../cli/chairLink.ts'
import { isJoinedChair } from '../../features/people/chairs.ts'
import { bilingual, tr } from '../../lib/locale.ts'
import type { Store } from '../../store/store.ts'

/** The chair's way in. An upgrade signs nobody out, so only data that has just arrived gets login links. */
export async function chairLinks(store: Store, url: string, hasArrived: boolean): Promise<string[]> {
  const committees = await store.committees.list()
  if (committees.length === 0) {
    // The link that the service has printed stays valid.
    const now = Date.now()
    const token = await store.startLinks.create(now, now)
    return [`${bilingual('主席的一次性链接', "the chair's one-time link")}: ${url}/start#${token}`]
  }
  const [only, another] = committees
  const chairs = only === undefined ? [] : (await store.members.list(only.id)).filter(isJoinedChair)
  if (!hasArrived || only === undefined || another !== undefined)
    return [
      tr(
        '主席需要登录链接时，运行 sudo gongni chair-link。',
        'If a chair needs a login link, run sudo gongni chair-link.',
      ),
    ]
  const lines: string[] = []
  for (const name of chairs.length === 0 ? [undefined] : chairs.map((chair) => chair.name))
    // Only the Chinese line says whose link it is.
    lines.push(
      tr('', name === undefined ? '' : `${name}: `) + (await createChairLink(store, url, only.id, { name })),
    )
  return lines
}
