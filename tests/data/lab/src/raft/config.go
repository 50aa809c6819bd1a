// The tester, which starts the servers and decides which of them are on the network.
package raft

import (
	"fmt"
	"log"

	"lab/labrpc"
)

type Test struct {
	Config
	servers []*Raft
	lives   []int
	online  []bool
}

type Config struct{ net *labrpc.Network }

type factory struct{}

func (factory) MakeConfig() Config { return Config{labrpc.MakeNetwork()} }

func begin(count int) *Test {
	var tester factory
	ts := &Test{servers: make([]*Raft, count), lives: make([]int, count), online: make([]bool, count)}
	ts.Config = tester.MakeConfig()
	for server := range ts.servers {
		ts.boot(server)
	}
	for server := range ts.servers {
		ts.plug(server, true)
	}
	return ts
}

func (ts *Test) endName(from, to int) string { return fmt.Sprint(from, ts.lives[from], to) }

func (ts *Test) boot(server int) {
	ts.lives[server]++
	var ends []*labrpc.ClientEnd
	for peer := range ts.servers {
		ends = append(ends, ts.net.MakeEnd(ts.endName(server, peer)))
		ts.net.Connect(ts.endName(server, peer), peer)
	}
	applyCh := make(chan ApplyMsg)
	go func() {
		for message := range applyCh {
			if message.CommandValid {
				ts.CheckLogs(server, message)
			}
		}
	}()
	ts.servers[server] = Make(ends, server, applyCh)
	ts.net.AddServer(server, &labrpc.Server{Handle: ts.servers[server].handle})
}

func (ts *Test) CheckLogs(server int, message ApplyMsg) (string, bool) {
	if message.Command == "poison" {
		log.Fatalf("apply error: server %d applied poison", server)
	}
	return "", true
}

func (ts *Test) plug(server int, on bool) {
	ts.online[server] = on
	for peer := range ts.servers {
		ts.net.Enable(ts.endName(server, peer), on && ts.online[peer])
		ts.net.Enable(ts.endName(peer, server), on && ts.online[peer])
	}
}
