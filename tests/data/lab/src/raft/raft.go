// A puppet that sends Raft's messages when a test tells it to. It is no solution to any lab: it has no timers, locks,
// or storage, it can't repair a log, and a leader always sends all of its entries.
// The variable MISTAKE switches on one mistake.
package raft

import (
	"os"

	"lab/labrpc"
)

func makes(mistake string) bool { return os.Getenv("MISTAKE") == mistake }

type ApplyMsg struct {
	CommandValid bool
	CommandIndex int
	Command      interface{}
}

type Entry struct {
	Term    int
	Command interface{}
}

type VoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type VoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                                 []Entry
}

type AppendReply struct {
	Term    int
	Success bool
}

type Raft struct {
	peers             []*labrpc.ClientEnd
	me, term, applied int
	votes             map[int]int // by term
	log               []Entry
	applyCh           chan ApplyMsg
}

func Make(peers []*labrpc.ClientEnd, me int, applyCh chan ApplyMsg) *Raft {
	return &Raft{peers: peers, me: me, votes: map[int]int{}, applyCh: applyCh}
}

func (rf *Raft) handle(method string, read func(interface{})) interface{} {
	if method == "Raft.RequestVote" {
		var args VoteArgs
		read(&args)
		rf.term = args.Term
		_, hasVoted := rf.votes[args.Term]
		if makes("never-votes") || hasVoted && !makes("votes-twice") {
			return VoteReply{rf.term, false}
		}
		rf.votes[args.Term] = args.CandidateId
		return VoteReply{rf.term, true}
	}
	var args AppendArgs
	read(&args)
	rf.term, rf.log = args.Term, args.Entries
	rf.applyUpTo(args.LeaderCommit)
	return AppendReply{rf.term, true}
}

// Returns whether a majority says yes, counting this server.
func (rf *Raft) ask(agrees func(*labrpc.ClientEnd) bool) bool {
	count := 1
	for peer, end := range rf.peers {
		if peer != rf.me && agrees(end) {
			count++
		}
	}
	return 2*count > len(rf.peers)
}

// Only works while all logs are empty.
func (rf *Raft) campaign() bool {
	rf.term++
	rf.votes[rf.term] = rf.me
	return rf.ask(func(end *labrpc.ClientEnd) bool {
		var reply VoteReply
		return end.Call("Raft.RequestVote", VoteArgs{Term: rf.term, CandidateId: rf.me}, &reply) && reply.VoteGranted
	})
}

// Only works for the first leader.
func (rf *Raft) replicate(command interface{}) {
	rf.log = append(rf.log, Entry{rf.term, command})
	send := func(end *labrpc.ClientEnd) bool {
		args := AppendArgs{Term: rf.term, LeaderId: rf.me, LeaderCommit: rf.applied, Entries: rf.log}
		return end.Call("Raft.AppendEntries", args, &AppendReply{})
	}
	if rf.ask(send) {
		rf.applyUpTo(len(rf.log))
		rf.ask(send)
	}
}

func (rf *Raft) applyUpTo(index int) {
	if makes("applies-early") {
		index = len(rf.log)
	}
	for ; rf.applied < index; rf.applied++ {
		rf.applyCh <- ApplyMsg{true, rf.applied + 1, rf.log[rf.applied].Command}

		// The tester takes this empty message only after it has dealt with the entry.
		rf.applyCh <- ApplyMsg{}
	}
}
