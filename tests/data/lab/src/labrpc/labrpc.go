// A small network for the tests of `orrery record`. It has the names that the recorder looks for in a course's lab,
// but it never delays anything, and it loses a call only if the end is disabled or the server is gone.
package labrpc

import (
	"bytes"
	"encoding/gob"
	"sync"
)

type reqMsg struct {
	endname interface{}
	svcMeth string
	args    []byte
	replyCh chan replyMsg
}

type replyMsg struct {
	ok    bool
	reply []byte
}

// Server answers calls. Its handler gets a function that fills in the arguments, and returns the reply.
type Server struct {
	Handle func(method string, read func(args interface{})) interface{}
}

type ClientEnd struct {
	endname interface{}
	network *Network
}

type Network struct {
	targets, enabled, servers sync.Map
}

func MakeNetwork() *Network {
	rn := &Network{}
	return rn
}

func (rn *Network) MakeEnd(name interface{}) *ClientEnd { return &ClientEnd{name, rn} }

func (rn *Network) Connect(end interface{}, server interface{}) { rn.targets.Store(end, server) }
func (rn *Network) Enable(end interface{}, on bool)             { rn.enabled.Store(end, on) }
func (rn *Network) AddServer(name interface{}, s *Server)       { rn.servers.Store(name, s) }
func (rn *Network) DeleteServer(name interface{})               { rn.servers.Delete(name) }
func (rn *Network) Reliable(on bool)                            {}
func (rn *Network) LongReordering(on bool)                      {}
func (rn *Network) Cleanup()                                    {}

func (end *ClientEnd) Call(method string, args interface{}, reply interface{}) bool {
	rn, req := end.network, reqMsg{end.endname, method, pack(args), make(chan replyMsg)}
	go rn.processReq(req)
	answer := <-req.replyCh
	if answer.ok {
		unpack(answer.reply, reply)
	}
	return answer.ok
}

// The recorder mustn't be confused by a comment that mentions server.dispatch(req).
func (rn *Network) processReq(req reqMsg) {
	on, _ := rn.enabled.Load(req.endname)
	target, _ := rn.targets.Load(req.endname)
	found, _ := rn.servers.Load(target)
	answer := replyMsg{}
	if server, exists := found.(*Server); exists && on == true {
		answer = server.dispatch(req)
	}
	req.replyCh <- answer
}

func (s *Server) dispatch(req reqMsg) replyMsg {
	return replyMsg{true, pack(s.Handle(req.svcMeth, func(args interface{}) { unpack(req.args, args) }))}
}

func pack(value interface{}) []byte {
	var buffer bytes.Buffer
	if err := gob.NewEncoder(&buffer).Encode(value); err != nil {
		panic(err)
	}
	return buffer.Bytes()
}

func unpack(data []byte, value interface{}) {
	if err := gob.NewDecoder(bytes.NewReader(data)).Decode(value); err != nil {
		panic(err)
	}
}
