/** The new server's part of a planned move: it takes a copy of the old data folder (RULES O10). */
import { existsSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { errorMessage, failureCode } from '../../lib/errors.ts'
import { tr } from '../../lib/locale.ts'
import { compareWithCopy } from '../../store/backup/compareWithCopy.ts'
import { syncDirectory, syncFile } from '../../store/backup/disk.ts'
import { stageBackup } from '../../store/backup/restore.ts'
import { stagingIn } from '../../store/backup/staging.ts'
import { swap } from '../../store/backup/swap.ts'
import { openStore } from '../../store/open.ts'
import type { ServerMove } from '../../store/people/moves.ts'
import { databaseFile } from '../../store/sqlite/connection.ts'
import { createDataFolder, lockExclusive } from '../../store/sqlite/folderLock.ts'
import type { Store } from '../../store/store.ts'

/**
 * Lets the committees that were moving to `url` be edited here. It begins an epoch, because browsers may still hold
 * edits from an earlier move to this address that was called off.
 */
export async function receiveMoves(store: Store, url: string): Promise<void> {
  const moves = (await store.moves.list('departure')).filter(({ to }) => to === new URL(url).origin)
  if (moves.length === 0) return
  await store.transaction(async () => {
    for (const move of moves) {
      await store.moves.save('arrival', move)
      await store.moves.removeDeparture(move.committee)
    }
    await store.meta.beginEpoch()
    await store.permissions.noteChange()
  })
}

/** `from` is the old data folder, `data` this server's, and `url` this server's address. */
export type Transfer = { from: string; data: string; url: string }

type NamedMove = ServerMove & { name: string }

/** `from` may also be the folder that holds the data folder. */
function sourceFile(from: string): string {
  const file = [from, join(from, 'data')].map(databaseFile).find((one) => existsSync(one))
  if (file !== undefined) return file
  throw new Error(
    tr(
      `${from} 里没有 gongni.sqlite。请指出从原来的电脑复制来的数据文件夹。`,
      `There is no gongni.sqlite in ${from}. Name the data folder that you copied from the old computer.`,
    ),
  )
}

/** A move is stored after every edit that the old server acknowledged, so a copy that has it has them all. */
async function requireMoves(store: Store, url: string): Promise<NamedMove[]> {
  const moves: NamedMove[] = []
  for (const { id, name } of await store.committees.list()) {
    const move = await store.moves.find('departure', id)
    if (move === null)
      throw new Error(
        tr(
          `这份数据里，${name}还没有宣布搬家，原来的电脑上可能还有人在修改。请主席在委员会的设置里点“搬到新网址”，填 ${url}，再重新复制数据文件夹。如果原来的电脑已经不能用了，请不带 --from 安装，再用 gongni restore。`,
          `In this copy, ${name} is not moving, so the old computer may still take edits. Have the chair choose “Move to a new address” in the committee’s settings and enter ${url}, then copy the data folder again. If the old computer is gone, install without --from and use gongni restore.`,
        ),
      )
    if (move.to !== new URL(url).origin)
      throw new Error(
        tr(
          `${name}要搬到 ${move.to}，不是 ${url}。请改用那个域名；或请主席改正新网址，再重新复制数据文件夹。`,
          `${name} is moving to ${move.to}, not to ${url}. Use that domain, or have the chair correct the address and copy the data folder again.`,
        ),
      )
    moves.push({ ...move, name })
  }
  if (moves.length === 0) throw new Error(tr('这份数据里没有委员会。', 'This copy has no committee.'))
  return moves
}

/** Copies the old data into `staging` and checks it there. `isHere` means that an earlier run has taken it. */
async function stage(
  { from, data, url }: Transfer,
  staging: string,
): Promise<{ moves: NamedMove[]; isHere: boolean }> {
  const file = sourceFile(from)
  const copyAgain = (why: string): never => {
    throw new Error(
      tr(
        `${from} 里的数据不能用：${why}。请先退出原来电脑上的共拟，再重新复制整个数据文件夹。`,
        `The data in ${from} cannot be used: ${why}. Stop Gongni on the old computer, and copy its whole data folder again.`,
      ),
    )
  }
  const { missing } = await stageBackup({ file, staging, data, folders: [] }).catch((cause: unknown) => {
    if (failureCode(cause) === 'ENOSPC') throw cause
    return copyAgain(errorMessage(cause))
  })
  if (missing.length > 0) copyAgain(tr('缺少照片或附件', 'photos or attachments are missing'))
  const store = openStore(staging)
  const moves = await requireMoves(store, url).finally(store.maintenance.close)
  const here = compareWithCopy(databaseFile(data), databaseFile(staging))
  if (here === 'has-more')
    throw new Error(
      tr(
        `这台服务器上已有的内容，有些不在 ${from} 里，所以没有替换。如果确实要替换，请用 gongni restore "${file}"，它会另行保留现在的数据。`,
        `This server holds work that ${from} lacks, so it was not replaced. To replace it anyway, run gongni restore "${file}", which keeps the present data beside it.`,
      ),
    )
  return { moves, isHere: here === 'same-move' }
}

/** Unlike a restore it revokes nothing, because nothing is lost. If it is cut off, the data here is the old or the new. */
async function take(transfer: Transfer): Promise<void> {
  const { data } = transfer
  createDataFolder(data)
  const release = lockExclusive(data)
  if (release === null)
    throw new Error(tr(`${data} 正在使用，请先停止服务器。`, `${data} is in use. Stop the server first.`))
  try {
    using staging = stagingIn(data)
    if ((await stage(transfer, staging.path)).isHere) return
    syncFile(databaseFile(staging.path))
    await swap(databaseFile(staging.path), data, Date.now())
    syncDirectory(data)
  } finally {
    release()
  }
}

/** SQLite's own message does not say which disk is full. */
const namingDisk = <T>(folder: string, work: Promise<T>): Promise<T> =>
  work.catch((cause: unknown) => {
    if (failureCode(cause) !== 'ENOSPC') throw cause
    const message = tr(
      `${folder} 所在的磁盘满了，请先腾出空间。（${errorMessage(cause)}）`,
      `The disk that holds ${folder} is full. Make room there first. (${errorMessage(cause)})`,
    )
    throw new Error(message, { cause })
  })

async function tryOut(transfer: Transfer): ReturnType<typeof stage> {
  using staging = stagingIn(tmpdir())
  return await stage(transfer, staging.path)
}

/** Checks a transfer and changes nothing. Rejects with a message for the operator. Stop the server before `take`. */
export async function prepareArrival(
  transfer: Transfer,
): Promise<{ summary: string; take: () => Promise<void> }> {
  const { moves, isHere } = await namingDisk(tmpdir(), tryOut(transfer))
  const list = moves
    .map(({ name, at }) => {
      const time = new Date(at).toLocaleString(tr('zh-CN', 'en-GB'), {
        dateStyle: 'medium',
        timeStyle: 'long',
      })
      return tr(`${name}（${time} 宣布搬家）`, `${name} (moving since ${time})`)
    })
    .join(tr('、', ', '))
  const summary = isHere
    ? tr(`数据已经搬来了，保持不变：${list}`, `The data is here already, and stays as it is: ${list}`)
    : tr(`从 ${transfer.from} 复制数据：${list}`, `Copy the data from ${transfer.from}: ${list}`)
  return { summary, take: () => namingDisk(transfer.data, take(transfer)) }
}
