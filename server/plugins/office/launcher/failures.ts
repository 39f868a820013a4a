import { errorMessage, failureCode } from '../../../lib/errors.ts'
import { configFile } from './environment.ts'

/** Why the server did not start. The sentence is in Chinese under any locale, like the rest of the download. */
export type StartFailure = { sentence: string; isLocked: boolean }

export type LaunchStep = 'folder' | 'config' | 'backup' | 'listen' | 'other'

function sentenceFor(step: LaunchStep, cause: unknown, data: string, port: number): string {
  const detail = errorMessage(cause).replaceAll(/\s+/g, ' ')
  const code = failureCode(cause)
  if (step === 'config') return `${configFile(data)} 里的设置有误，请改正或删除这个文件后再试（${detail}）。`
  if (step === 'listen')
    return `端口 ${port} 已被其他程序占用，请关闭那个程序后再试，或用记事本打开 ${configFile(data)} 换一个端口。`
  if (code === 'FOLDER_LOCKED') return '共拟正在启动，或已经用命令启动，请稍后再试。'
  if (code === 'NEWER_SCHEMA') return '数据已由更新版本的共拟升级过，请改用新版本的文件夹启动。'
  if (code === 'ENOSPC') return `${data} 所在的磁盘已满，请清理出一些空间后再试。`
  if (code === 'DAMAGED')
    return `${data} 里的数据有损坏。请把其中的 gongni.sqlite 改个名字，再启动共拟，然后选一份备份恢复。`
  if (step === 'backup') return `数据没能升级，也没有改动，请把这句话告诉懂电脑的同事（${detail}）。`
  if (step === 'folder' || code === 'EROFS' || code === 'EACCES')
    return `共拟无法写入数据文件夹 ${data}，请确认它没有被设为只读，并且当前用户有权修改它。`
  return `共拟没能启动，请把这句话告诉懂电脑的同事（${detail}）。`
}

export const startFailure = (step: LaunchStep, cause: unknown, data: string, port = 0): StartFailure => ({
  sentence: sentenceFor(step, cause, data, port),
  isLocked: failureCode(cause) === 'FOLDER_LOCKED',
})
